package io.gossip.spring.fleet.eureka;

import io.gossip.Leases;
import java.time.Duration;
import java.time.InstantSource;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Consumer;

/**
 * The cancellations that came while this member could not write. Eureka's client takes any status
 * for success, and then ends. Not thread-safe.
 */
final class LateCancellations {

  /** After this time, the usual lease has ended by itself. */
  private static final Duration KEPT_FOR = Duration.ofSeconds(150);

  private final Leases leases;
  private final InstantSource clock;

  /** The time of each, by the key of its lease. The oldest come first. */
  private final Map<String, Long> waiting = new LinkedHashMap<>();

  LateCancellations(Leases leases, InstantSource clock) {
    this.leases = leases;
    this.clock = clock;
  }

  void add(String key) {
    waiting.remove(key);
    if (waiting.size() < Leases.MOST_LEASES) {
      waiting.put(key, clock.millis());
    }
  }

  /** Notes that the client runs again. */
  void remove(String key) {
    waiting.remove(key);
  }

  /** Cancels the leases that have arrived by now, unless they were written again meanwhile. */
  void carryOut(Consumer<String> cancel) {
    long oldest = clock.millis() - KEPT_FOR.toMillis();
    waiting.values().removeIf(at -> at < oldest);
    for (Map.Entry<String, Long> each : Map.copyOf(waiting).entrySet()) {
      leases
          .find(each.getKey())
          .ifPresent(lease -> {
            waiting.remove(each.getKey());
            if (lease.writtenAt() <= each.getValue()) {
              cancel.accept(each.getKey());
            }
          });
    }
  }
}
