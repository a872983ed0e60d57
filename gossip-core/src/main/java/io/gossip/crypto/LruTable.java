package io.gossip.crypto;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A table of limited size that evicts the entry that was not used for the longest time. Unlike
 * {@code LinkedHashMap} in access order, it does not count a {@link #peek} as a use: a packet whose
 * tag has not been checked must not change the order of eviction. To remove an entry and put it
 * again would allocate for each packet.
 */
final class LruTable<K, V> {

  private static class Link {
    Link older = this;
    Link newer = this;

    void insertBefore(Link other) {
      older = other.older;
      newer = other;
      older.newer = this;
      newer.older = this;
    }

    void unlink() {
      older.newer = newer;
      newer.older = older;
    }
  }

  private static final class Entry<K, V> extends Link {
    final K key;
    V value;

    Entry(K key, V value) {
      this.key = key;
      this.value = value;
    }
  }

  private final int limit;
  private final Map<K, Entry<K, V>> entries = new LinkedHashMap<>();

  /**
   * The link between the two ends of the list, which is a ring: the next newer link is the eldest
   * entry, and the next older link is the newest entry.
   */
  private final Link ends = new Link();

  LruTable(int limit) {
    this.limit = limit;
  }

  @Nullable V peek(K key) {
    Entry<K, V> entry = entries.get(key);
    return entry == null ? null : entry.value;
  }

  /** Returns a value like {@link #peek}, and makes its entry the newest. */
  @Nullable V use(K key) {
    Entry<K, V> entry = entries.get(key);
    if (entry == null) {
      return null;
    }
    entry.unlink();
    entry.insertBefore(ends);
    return entry.value;
  }

  /**
   * Stores a value as the newest entry. Returns the value that was evicted for it, or {@code null}.
   */
  @Nullable V put(K key, V value) {
    Entry<K, V> entry = entries.get(key);
    if (entry != null) {
      entry.value = value;
      entry.unlink();
      entry.insertBefore(ends);
      return null;
    }
    V evicted = entries.size() < limit ? null : removeEldest();
    entry = new Entry<>(key, value);
    entries.put(key, entry);
    entry.insertBefore(ends);
    return evicted;
  }

  @Nullable V remove(K key) {
    Entry<K, V> entry = entries.remove(key);
    if (entry == null) {
      return null;
    }
    entry.unlink();
    return entry.value;
  }

  void removeIf(Predicate<V> condition) {
    entries
        .values()
        .removeIf(entry -> {
          boolean removed = condition.test(entry.value);
          if (removed) {
            entry.unlink();
          }
          return removed;
        });
  }

  int size() {
    return entries.size();
  }

  @SuppressWarnings("unchecked") // The ring consists of entries and the ends.
  private V removeEldest() {
    Entry<K, V> eldest = (Entry<K, V>) ends.newer;
    entries.remove(eldest.key);
    eldest.unlink();
    return eldest.value;
  }
}
