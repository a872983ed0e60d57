package io.gossip.spring.cache;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.LoadingCache;
import org.jspecify.annotations.Nullable;

/** The entries of a Caffeine cache. */
record CaffeineStore(Cache<Object, Object> owner) implements LocalStore {

  @SuppressWarnings("unchecked") // Caffeine takes any object as a key
  static @Nullable LocalStore of(Object store) {
    return store instanceof Cache<?, ?> cache
        ? new CaffeineStore((Cache<Object, Object>) cache)
        : null;
  }

  @Override
  public boolean contains(Object key) {
    return owner.asMap().containsKey(key);
  }

  @Override
  public @Nullable Object peek(Object key) {
    return owner.asMap().get(key);
  }

  @Override
  public void remove(Object key) {
    owner.invalidate(key);
  }

  @Override
  public void clear() {
    owner.invalidateAll();
  }

  @Override
  public boolean mayWaitForLoad() {
    return owner instanceof LoadingCache;
  }
}
