package io.gossip.spring.cache;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.springframework.scheduling.concurrent.CustomizableThreadFactory;

/**
 * The evictions that wait for one store with a loader. A removal waits for a running load there, so
 * it must not be made on the thread that serves all caches. Thread-safe.
 */
final class EvictionQueue {

  /** So many stores can wait for a load before further ones with a loader are delayed. */
  private static final int MOST_THREADS = 32;

  private final Deque<Eviction> waiting = new ArrayDeque<>();
  private int keys;
  private boolean isServed;

  /** Needs no stop: its threads end when they are idle. Each store has at most one task in it. */
  static Executor threads() {
    CustomizableThreadFactory names = new CustomizableThreadFactory("gossip-evictions-");
    names.setDaemon(true);
    ThreadPoolExecutor pool =
        new ThreadPoolExecutor(
            MOST_THREADS, MOST_THREADS, 5, TimeUnit.SECONDS, new LinkedBlockingQueue<>(), names);
    pool.allowCoreThreadTimeOut(true);
    return pool;
  }

  /** Adds an eviction, and returns whether too many keys have become one clear. */
  boolean add(Eviction eviction, Executor threads, Consumer<Eviction> removal) {
    boolean isOverloaded;
    synchronized (this) {
      isOverloaded = keys + eviction.keys().size() > EvictionSender.MOST_KEYS;
      if (isOverloaded || eviction.isClear()) {
        waiting.clear();
        keys = 0;
      }
      waiting.add(isOverloaded ? Eviction.clear(eviction.cache()) : eviction);
      keys += waiting.getLast().keys().size();
      if (isServed) {
        return isOverloaded;
      }
      isServed = true;
    }
    boolean isHandedOver = false;
    try {
      threads.execute(() -> serve(removal));
      isHandedOver = true;
    } finally {
      if (!isHandedOver) { // there was no memory for a thread
        serve(removal);
      }
    }
    return isOverloaded;
  }

  private void serve(Consumer<Eviction> removal) {
    for (Eviction next = next(); next != null; next = next()) {
      removal.accept(next);
    }
  }

  private synchronized @Nullable Eviction next() {
    Eviction next = waiting.poll();
    keys -= next == null ? 0 : next.keys().size();
    isServed = next != null;
    return next;
  }
}
