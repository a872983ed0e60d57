package io.gossip.spring.cache;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The keys of a cache by their {@link KeyHash}, for keys that do not travel as text. Thread-safe.
 */
final class KeyIndex {

  private static final int LEAST_LIMIT = 1_024;

  private volatile Map<Long, List<Object>> byHash = new ConcurrentHashMap<>();
  private final Set<KeyHash.Shape> shapes = ConcurrentHashMap.newKeySet();
  private final AtomicInteger addsUntilPruning = new AtomicInteger(LEAST_LIMIT);

  /** Notes the classes of a key that is or will be in the cache. */
  void noteShapes(KeyHash hash) {
    if (!shapes.containsAll(hash.shapes())) {
      shapes.addAll(hash.shapes());
    }
  }

  /** Returns whether this cache has keys of another version of one of these classes. */
  boolean contradicts(KeyHash hash) {
    return hash.shapes().stream()
        .anyMatch(theirs ->
            shapes.stream().anyMatch(own -> own.name() == theirs.name() && !own.equals(theirs)));
  }

  /** Forgets the keys, and lets go of the table that has held them. */
  void clear() {
    if (!byHash.isEmpty()) {
      byHash = new ConcurrentHashMap<>();
      addsUntilPruning.set(LEAST_LIMIT);
    }
  }

  List<Object> find(long hash) {
    return byHash.getOrDefault(hash, List.of());
  }

  /**
   * Adds a key after it was stored. Caches do not tell what they drop, so such keys are sought
   * whenever the index has doubled.
   */
  void add(long hash, Object key, Predicate<Object> isStored) {
    byHash.merge(
        hash,
        List.of(key),
        (old, added) -> Stream.concat(added.stream(), old.stream()).distinct().toList());
    if (addsUntilPruning.decrementAndGet() == 0) {
      try {
        byHash
            .keySet()
            .forEach(each -> byHash.computeIfPresent(each, (same, keys) -> retain(keys, isStored)));
      } finally {
        addsUntilPruning.set(Math.max(LEAST_LIMIT, byHash.size()));
      }
    }
  }

  private static @Nullable List<Object> retain(List<Object> keys, Predicate<Object> isStored) {
    List<Object> stored = keys.stream().filter(isStored).toList();
    return stored.isEmpty() ? null : stored;
  }
}
