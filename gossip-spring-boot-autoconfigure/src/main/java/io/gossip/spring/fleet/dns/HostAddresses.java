package io.gossip.spring.fleet.dns;

import io.netty.util.NetUtil;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.util.ConcurrentLruCache;

/**
 * The IP addresses of the hosts that instances announce. Names are looked up in the background, and
 * keep their address while that fails. Not thread-safe.
 */
final class HostAddresses {

  /** Finds the address of a name, and may block. */
  interface Resolver {
    InetAddress resolve(String name) throws UnknownHostException;
  }

  private static final class Entry {
    volatile @Nullable InetAddress address;
    CompletableFuture<?> lookUp = CompletableFuture.completedFuture(null);
    long askedAt;
  }

  private static final Logger log = LoggerFactory.getLogger(HostAddresses.class);
  private static final int MAX_NAMES = 20_000;
  private static final long VALID_NANOS =
      Duration.ofSeconds(1).toNanos(); // the JVM has the real cache

  /** How long a query waits for names that are new, and holds up the other queries. */
  private static final long FIRST_WAIT_MILLIS = 100;

  private final Resolver resolver;
  private final Executor executor;
  private final ConcurrentLruCache<String, Entry> names =
      new ConcurrentLruCache<>(MAX_NAMES, name -> new Entry());

  HostAddresses(Resolver resolver, Executor executor) {
    this.resolver = resolver;
    this.executor = executor;
  }

  /** Returns the addresses of those hosts that have one. */
  Map<String, InetAddress> of(List<String> hosts, long now) {
    Map<String, InetAddress> found = new HashMap<>();
    Map<String, Entry> named = new HashMap<>();
    List<CompletableFuture<?>> first = new ArrayList<>();
    for (String host : hosts) {
      InetAddress literal = NetUtil.createInetAddressFromIpAddressString(host);
      if (literal != null) {
        found.put(host, literal);
        continue;
      }
      boolean isNew = !names.contains(host);
      Entry entry = names.get(host);
      named.put(host, entry);
      if (isNew || (entry.lookUp.isDone() && now - entry.askedAt >= VALID_NANOS)) {
        entry.askedAt = now;
        entry.lookUp = CompletableFuture.runAsync(() -> lookUp(host, entry, isNew), executor);
      }
      if (isNew) {
        first.add(entry.lookUp);
      }
    }
    waitFor(first);
    named.forEach((host, entry) -> found.compute(host, (name, none) -> entry.address));
    return found;
  }

  private void lookUp(String host, Entry entry, boolean isFirst) {
    try {
      entry.address = resolver.resolve(host);
    } catch (UnknownHostException e) {
      if (isFirst) {
        log.warn(
            "This machine cannot resolve {}. DNS answers have the ipAddr of an outside instance there, and leave a member out: check its gossip.instance.host",
            host);
      }
    }
  }

  private static void waitFor(List<CompletableFuture<?>> lookUps) {
    try {
      CompletableFuture.allOf(lookUps.toArray(CompletableFuture[]::new))
          .get(FIRST_WAIT_MILLIS, TimeUnit.MILLISECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (ExecutionException | TimeoutException e) {
      log.debug("A DNS answer leaves out hosts that are not resolved yet", e);
    }
  }
}
