package io.gossip.swim.view;

import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;

/** A set that keeps each key for a limited time. When it is full, the oldest key is removed. */
public final class RecentKeys<K> {
  private final int capacity;
  private final long lifeNanos;
  private final Map<K, Long> addedAt = new LinkedHashMap<>(); // the oldest first

  public RecentKeys(int capacity, long lifeNanos) {
    this.capacity = capacity;
    this.lifeNanos = lifeNanos;
  }

  /** Adds a key, or lets its time begin again. */
  public void add(long now, K key) {
    addedAt.remove(key);
    addedAt.put(key, now);
    Iterator<Long> oldestFirst = addedAt.values().iterator();
    while (now - oldestFirst.next() > lifeNanos || addedAt.size() > capacity) {
      oldestFirst.remove();
    }
  }

  public boolean contains(long now, K key) {
    Long added = addedAt.get(key);
    return added != null && now - added <= lifeNanos;
  }
}
