package io.gossip.spring.cache;

import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The keys that threads have not found, with the number of the last eviction at that time.
 * Thread-safe.
 */
final class Misses {

  /** A load that fails never ends its miss. */
  private static final int MOST = 4_096;

  record Miss(Object key, long thread) {
    static Miss ofThisThread(Object key) {
      return new Miss(key, Thread.currentThread().threadId());
    }
  }

  private final Map<Miss, Long> open = new LinkedHashMap<>();

  synchronized void remember(Miss miss, long begun) {
    open.remove(miss);
    open.put(miss, begun);
    if (open.size() > MOST) {
      Iterator<Miss> oldest = open.keySet().iterator();
      oldest.next();
      oldest.remove();
    }
  }

  /** Ends a miss and returns when it began; {@code null} if there was none. */
  synchronized @Nullable Long forget(Miss miss) {
    return open.remove(miss);
  }
}
