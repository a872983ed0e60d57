package io.gossip.spring.fleet.dns;

import io.gossip.swim.TokenBucket;
import java.net.InetAddress;
import org.springframework.util.ConcurrentLruCache;

/**
 * Limits the work for each client and for all. A query costs one unit, and one more for each ten
 * records that it finds. Not thread-safe.
 */
final class QueryRates {

  /** nginx asks two questions for each new instance, all at once. */
  static final int PER_CLIENT = 10_000;

  private static final int OF_ALL = 3 * PER_CLIENT;
  private static final double RECORDS_PER_UNIT = 10;
  private static final int MAX_CLIENTS = 1024;

  private final TokenBucket all;
  private final ConcurrentLruCache<InetAddress, TokenBucket> clients;

  QueryRates(long now) {
    all = TokenBucket.perSecond(OF_ALL, now);
    clients =
        new ConcurrentLruCache<>(MAX_CLIENTS, client -> TokenBucket.perSecond(PER_CLIENT, now));
  }

  boolean admit(long now, InetAddress client) {
    return clients.get(client).take(now, 1) && all.take(now, 1);
  }

  void charge(long now, InetAddress client, Answer answer) {
    double units = (answer.records().size() + answer.additional().size()) / RECORDS_PER_UNIT;
    clients.get(client).spend(now, units);
    all.spend(now, units);
  }
}
