package io.gossip.spring.fleet.dns;

import io.netty.handler.codec.dns.DnsResponseCode;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Counts queries by their outcome. Thread-safe. */
final class QueryCounts {

  /** What has become of a query. The last two get no response. */
  enum Outcome {
    NOERROR,
    NXDOMAIN,
    SERVFAIL,
    REFUSED,
    MALFORMED,
    LIMITED;

    static Outcome of(DnsResponseCode code) {
      return switch (code.intValue()) {
        case 0 -> NOERROR;
        case 2 -> SERVFAIL;
        case 3 -> NXDOMAIN;
        default -> REFUSED;
      };
    }
  }

  private final Map<Outcome, Long> counts = new ConcurrentHashMap<>();

  void add(Outcome outcome) {
    counts.merge(outcome, 1L, Long::sum);
  }

  long get(Outcome outcome) {
    return counts.getOrDefault(outcome, 0L);
  }
}
