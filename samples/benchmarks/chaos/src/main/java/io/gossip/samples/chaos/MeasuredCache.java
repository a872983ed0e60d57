package io.gossip.samples.chaos;

import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.IntStream;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;

/**
 * A cache that counts its misses and stale reads. A read is stale if it returns an older version
 * than one whose commit had returned before the read began.
 */
final class MeasuredCache {

  private final Cache cache;
  private final CacheLoad load;
  private final CommittedVersions committed;
  private final LongAdder misses = new LongAdder();
  private final LongAdder staleReads = new LongAdder();

  MeasuredCache(CacheManager manager, CacheLoad load, CommittedVersions committed) {
    this.cache = Objects.requireNonNull(manager.getCache(load.name()));
    this.load = load;
    this.committed = committed;
  }

  /** Stores all rows, and begins to count. No instance may write meanwhile. */
  void fill() {
    for (int row = 0; row < ItemTable.ROWS; row++) {
      cache.put(load.key(row), committed.of(row));
    }
    misses.reset();
    staleReads.reset();
  }

  void read(int row, ItemTable table) {
    long newest = committed.of(row);
    Long version =
        cache.get(
            load.key(row),
            () -> {
              misses.increment();
              return table.read(row);
            });
    if (Objects.requireNonNull(version) < newest) {
      staleReads.increment();
    }
  }

  void evict(int row) {
    cache.evict(load.key(row));
  }

  /** Returns the misses, the stale reads, and the entries that are stale now. */
  List<Long> counts() {
    return List.of(
        misses.sum(),
        staleReads.sum(),
        IntStream.range(0, ItemTable.ROWS).filter(this::isStale).count());
  }

  private boolean isStale(int row) {
    Long version = cache.get(load.key(row), Long.class);
    return version != null && version < committed.of(row);
  }
}
