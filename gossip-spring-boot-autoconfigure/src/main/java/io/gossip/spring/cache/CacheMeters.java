package io.gossip.spring.cache;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import java.util.Locale;
import java.util.concurrent.atomic.LongAdder;

/** The meters {@code gossip.cache.*}. */
public final class CacheMeters implements MeterBinder {

  private final SharedCaches caches;

  /** Creates the binder. It registers nothing if no cache is listed. */
  public CacheMeters(SharedCaches caches) {
    this.caches = caches;
  }

  @Override
  public void bindTo(MeterRegistry registry) {
    if (caches.names().isEmpty()) {
      return;
    }
    CacheCounts counts = caches.counts();
    evictions(registry, counts.sent, "sent");
    evictions(registry, counts.received, "received");
    for (CacheCounts.Clear reason : CacheCounts.Clear.values()) {
      FunctionCounter.builder("gossip.cache.clears", counts, all -> (double) all.clears(reason))
          .description("Clears of a whole cache that the application has not asked for")
          .tag("reason", reason.name().toLowerCase(Locale.ROOT))
          .register(registry);
    }
    FunctionCounter.builder("gossip.cache.fills.dropped", counts.lateFills, LongAdder::doubleValue)
        .description("Values not stored, because an eviction came while they were loaded")
        .register(registry);
  }

  private static void evictions(MeterRegistry registry, LongAdder count, String direction) {
    FunctionCounter.builder("gossip.cache.evictions", count, LongAdder::doubleValue)
        .description("Evicted keys and cleared caches in messages")
        .tag("direction", direction)
        .register(registry);
  }
}
