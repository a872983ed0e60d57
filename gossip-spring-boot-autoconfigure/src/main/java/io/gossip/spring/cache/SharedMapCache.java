package io.gossip.spring.cache;

import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.cache.concurrent.ConcurrentMapCache;

/** A {@link SharedCache} that the application can cast to {@link ConcurrentMapCache}. */
final class SharedMapCache extends ConcurrentMapCache implements ListedCache {

  private final SharedCache shared;

  SharedMapCache(ConcurrentMapCache target, SharedCache shared) {
    super(target.getName(), target.getNativeCache(), target.isAllowNullValues());
    this.shared = shared;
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
    return other instanceof SharedMapCache that && shared.equals(that.shared);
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
