package io.gossip.spring.cache;

import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.springframework.cache.Cache;

/**
 * A cache of this process that stores no value whose loading began before its eviction.
 * Thread-safe.
 */
final class LocalCache {

  /*
   * Evictions are numbered. A load notes the number at which it begins, and is late if its key has a
   * higher one when it ends. Keys share 1,024 slots for their numbers, so memory is fixed, and now
   * and then a good value is dropped. An eviction first writes its number and then removes; a fill
   * first stores and then reads the number again. So one of the two always removes a late value.
   */
  private static final int SLOT_BITS = 10;

  /** The most misses that are remembered. A load that fails never ends its miss. */
  static final int MAX_MISSES = 4_096;

  /** A key that a thread has not found. */
  record Miss(Object key, long thread) {
    @SuppressWarnings("deprecation") // its replacement needs Java 19
    static Miss ofThisThread(Object key) {
      return new Miss(key, Thread.currentThread().getId());
    }
  }

  final String name;
  final Cache target;
  final boolean loadsItself;
  final Function<SharedCache, ListedCache> withClassOfTarget;
  final SingleLoads loads;
  private final Map<?, ?> entries;
  private final CacheCounts counts;
  private final KeyText keys = new KeyText();
  private final AtomicLong evictions = new AtomicLong();
  private final AtomicLong clearedAt = new AtomicLong();
  private final AtomicLongArray evictedAt = new AtomicLongArray(1 << SLOT_BITS);
  private final Map<Miss, Long> misses = new LinkedHashMap<>();

  LocalCache(String name, Cache target, Map<?, ?> entries, CacheCounts counts) {
    this.name = name;
    this.target = target;
    this.entries = entries;
    this.counts = counts;
    this.loadsItself = CacheTypes.loadsItself(target);
    this.withClassOfTarget = CacheTypes.withClassOf(target);
    this.loads = new SingleLoads(this);
  }

  /** Returns the number at which a load of this key begins. */
  long begin(Object key) {
    keys.learn(key);
    return evictions.get();
  }

  boolean isLate(Object key, long begun) {
    return clearedAt.get() > begun || evictedAt.get(slot(key)) > begun;
  }

  /** Returns whether the key has a value, without counting a hit or a miss. */
  boolean contains(Object key) {
    return entries.containsKey(key);
  }

  /**
   * Stores a value unless it is late. Then the key has no value, as it is unknown which is newer.
   */
  void fill(Object key, @Nullable Object value, long begun) {
    if (!isLate(key, begun)) {
      target.put(key, value);
    }
    removeIfLate(key, begun);
  }

  void removeIfLate(Object key, long begun) {
    if (isLate(key, begun)) {
      counts.lateFills.increment();
      target.evict(key);
    }
  }

  /** Makes the loads of a key late that are under way; {@code null} stands for all keys. */
  void markEvicted(@Nullable Object key) {
    long number = evictions.incrementAndGet();
    if (key == null) {
      clearedAt.accumulateAndGet(number, Math::max);
    } else {
      evictedAt.accumulateAndGet(slot(key), number, Math::max);
    }
  }

  void evict(Object key) {
    markEvicted(key);
    target.evict(key);
  }

  void clear() {
    markEvicted(null);
    target.clear();
  }

  void apply(Eviction eviction) {
    if (eviction.isClear()) {
      clear();
    }
    for (String text : eviction.keys()) {
      Object key = keys.read(text);
      if (key == null) {
        counts.count(CacheCounts.Clear.KEY);
        clear();
        return;
      }
      evict(key);
    }
  }

  synchronized void remember(Miss miss, long begun) {
    misses.remove(miss);
    misses.put(miss, begun);
    if (misses.size() > MAX_MISSES) {
      Iterator<Miss> oldest = misses.keySet().iterator();
      oldest.next();
      oldest.remove();
    }
  }

  /** Ends a miss and returns when it began; {@code null} if there was none. */
  synchronized @Nullable Long forget(Miss miss) {
    return misses.remove(miss);
  }

  private static int slot(Object key) {
    return (key.hashCode() * 0x9e3779b9) >>> (Integer.SIZE - SLOT_BITS);
  }
}
