package io.gossip.spring.cache;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The entries that a cache has in this process. Nothing here loads a value, or reaches a level
 * behind it.
 */
interface LocalStore {

  /** Returns the object that has the entries, and lives as long as the cache. */
  Object owner();

  boolean contains(Object key);

  @Nullable Object peek(Object key);

  void remove(Object key);

  void clear();

  /** Returns whether a removal may wait for a load that the store runs itself. */
  default boolean mayWaitForLoad() {
    return false;
  }

  /** The entries in a map. */
  record OfMap(Object owner, Map<?, ?> map) implements LocalStore {
    @Override
    public boolean contains(Object key) {
      return map.containsKey(key);
    }

    @Override
    public @Nullable Object peek(Object key) {
      return map.get(key);
    }

    @Override
    public void remove(Object key) {
      map.remove(key);
    }

    @Override
    public void clear() {
      map.clear();
    }
  }
}
