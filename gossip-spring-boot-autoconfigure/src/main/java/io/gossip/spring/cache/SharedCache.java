package io.gossip.spring.cache;

import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.cache.Cache;

/**
 * A listed cache as the application gets it: evictions are told to all members, values never.
 * Thread-safe.
 */
final class SharedCache implements ListedCache {

  /*
   * A put does not say which miss it answers. But Spring asks the manager for the cache at each call
   * of a cached method, and gets a new object of this class. So the first miss of an object belongs
   * to its put, after retrieve on any thread. For code that keeps the object, or asks for another
   * one in between, a put belongs to the last miss of its thread.
   */
  private final LocalCache local;
  private final SharedCaches caches;
  private boolean hasMissed;
  private LocalCache.@Nullable Miss firstMiss;
  private long firstMissBegun;
  private boolean firstMissIsAsync;

  SharedCache(LocalCache local, SharedCaches caches) {
    this.local = local;
    this.caches = caches;
  }

  @Override
  public Cache target() {
    return local.target;
  }

  @Override
  public String getName() {
    return local.target.getName();
  }

  @Override
  public Object getNativeCache() {
    return local.target.getNativeCache();
  }

  @Override
  public @Nullable ValueWrapper get(Object key) {
    return lookUp(key, () -> local.target.get(key));
  }

  @Override
  public <T> @Nullable T get(Object key, @Nullable Class<T> type) {
    return lookUp(key, () -> local.target.get(key, type));
  }

  @Override
  @SuppressWarnings("unchecked") // as in every cache: the caller knows what it stores
  public <T> @Nullable T get(Object key, Callable<T> valueLoader) {
    return local.loadsItself
        ? loadInTarget(key, () -> local.target.get(key, valueLoader))
        : (T) local.loads.get(key, valueLoader);
  }

  @Override
  public @Nullable CompletableFuture<?> retrieve(Object key) {
    CompletableFuture<?> found = local.target.retrieve(key);
    if (found == null) {
      beginMiss(key, true);
    }
    return found;
  }

  @Override
  @SuppressWarnings("unchecked") // as in every cache: the caller knows what it stores
  public <T> CompletableFuture<T> retrieve(Object key, Supplier<CompletableFuture<T>> valueLoader) {
    return (CompletableFuture<T>) local.loads.retrieve(key, valueLoader);
  }

  @Override
  public void put(Object key, @Nullable Object value) {
    local.fill(key, value, endMiss(key));
  }

  @Override
  public @Nullable ValueWrapper putIfAbsent(Object key, @Nullable Object value) {
    long begun = endMiss(key);
    ValueWrapper existing =
        local.isLate(key, begun) ? local.target.get(key) : local.target.putIfAbsent(key, value);
    if (existing == null) {
      local.removeIfLate(key, begun);
    }
    return existing;
  }

  @Override
  public void evict(Object key) {
    endMiss(key); // a put that follows is a new value
    local.evict(key);
    caches.evicted(local, key);
  }

  @Override
  public boolean evictIfPresent(Object key) {
    endMiss(key);
    local.markEvicted(key);
    boolean wasPresent = local.target.evictIfPresent(key);
    caches.evicted(local, key); // other members may have it in any case
    return wasPresent;
  }

  @Override
  public void clear() {
    local.clear();
    caches.evicted(local, null);
  }

  @Override
  public boolean invalidate() {
    local.markEvicted(null);
    boolean hadEntries = local.target.invalidate();
    caches.evicted(local, null);
    return hadEntries;
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof SharedCache that && local.equals(that.local);
  }

  @Override
  public int hashCode() {
    return local.hashCode();
  }

  @Override
  public String toString() {
    return "cache '" + local.name + "' of gossip.cache.names";
  }

  private <T> @Nullable T lookUp(Object key, Supplier<@Nullable T> query) {
    T found = local.loadsItself ? loadInTarget(key, query) : query.get();
    if (found == null) {
      beginMiss(key, false);
    }
    return found;
  }

  private <T> @Nullable T loadInTarget(Object key, Supplier<@Nullable T> query) {
    long begun = local.begin(key);
    T found = query.get();
    local.removeIfLate(key, begun);
    return found;
  }

  private synchronized void beginMiss(Object key, boolean async) {
    LocalCache.Miss miss = LocalCache.Miss.ofThisThread(key);
    long begun = local.begin(key);
    local.remember(miss, begun);
    if (!hasMissed) {
      hasMissed = true;
      firstMiss = miss;
      firstMissBegun = begun;
      firstMissIsAsync = async;
    } else if (firstMiss != null && firstMiss.key().equals(key)) {
      firstMiss = null;
    }
  }

  /** Returns when the loading of a value began; now, if no miss came before. */
  private synchronized long endMiss(Object key) {
    LocalCache.Miss own = LocalCache.Miss.ofThisThread(key);
    if (firstMiss != null
        && firstMiss.key().equals(key)
        && (firstMissIsAsync || firstMiss.equals(own))) {
      local.forget(firstMiss);
      firstMiss = null;
      return firstMissBegun;
    }
    Long begun = local.forget(own);
    return begun == null ? local.begin(key) : begun;
  }
}
