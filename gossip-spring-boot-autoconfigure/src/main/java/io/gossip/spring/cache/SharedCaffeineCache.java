package io.gossip.spring.cache;

import com.github.benmanes.caffeine.cache.AsyncCache;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.cache.caffeine.CaffeineCache;

/** A {@link SharedCache} that the application can cast to {@link CaffeineCache}. */
final class SharedCaffeineCache extends CaffeineCache implements ListedCache {

  private final SharedCache shared;

  private SharedCaffeineCache(CaffeineCache target, SharedCache shared) {
    super(target.getName(), target.getNativeCache(), target.isAllowNullValues());
    this.shared = shared;
  }

  private SharedCaffeineCache(
      CaffeineCache target, AsyncCache<Object, Object> async, SharedCache shared) {
    super(target.getName(), async, target.isAllowNullValues());
    this.shared = shared;
  }

  static Function<SharedCache, ListedCache> like(CaffeineCache target) {
    try {
      AsyncCache<Object, Object> async = target.getAsyncCache();
      return shared -> new SharedCaffeineCache(target, async, shared);
    } catch (IllegalStateException e) { // Spring has no other way to tell a synchronous cache
      return shared -> new SharedCaffeineCache(target, shared);
    }
  }

  @Override
  public LocalCache local() {
    return shared.local();
  }

  @Override
  public @Nullable ValueWrapper get(Object key) {
    return shared.get(key);
  }

  @Override
  public <T> @Nullable T get(Object key, @Nullable Class<T> type) {
    return shared.get(key, type);
  }

  @Override
  public <T> @Nullable T get(Object key, Callable<T> valueLoader) {
    return shared.get(key, valueLoader);
  }

  @Override
  public @Nullable CompletableFuture<?> retrieve(Object key) {
    return shared.retrieve(key);
  }

  @Override
  public <T> CompletableFuture<T> retrieve(Object key, Supplier<CompletableFuture<T>> valueLoader) {
    return shared.retrieve(key, valueLoader);
  }

  @Override
  public void put(Object key, @Nullable Object value) {
    shared.put(key, value);
  }

  @Override
  public @Nullable ValueWrapper putIfAbsent(Object key, @Nullable Object value) {
    return shared.putIfAbsent(key, value);
  }

  @Override
  public void evict(Object key) {
    shared.evict(key);
  }

  @Override
  public boolean evictIfPresent(Object key) {
    return shared.evictIfPresent(key);
  }

  @Override
  public void clear() {
    shared.clear();
  }

  @Override
  public boolean invalidate() {
    return shared.invalidate();
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof SharedCaffeineCache that && shared.equals(that.shared);
  }

  @Override
  public int hashCode() {
    return shared.hashCode();
  }

  @Override
  public String toString() {
    return shared.toString();
  }
}
