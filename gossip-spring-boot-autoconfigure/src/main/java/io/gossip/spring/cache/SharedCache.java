package io.gossip.spring.cache;

import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A listed cache as the application gets it: evictions are told to all members, values never.
 * Thread-safe.
 */
final class SharedCache implements ListedCache {

  /* A put does not say which miss it answers, or whether it is a change. But Spring asks the manager
   * for the cache at each call of a cached method, once for each annotation, and gets a new object
   * of this class. So the first miss of such an object belongs to its put, after retrieve on any
   * thread, and a put without a look-up is that of a @CachePut. For all other code, a put belongs to
   * the last miss of its thread.
   */
  private final LocalCache local;
  private final SharedCaches caches;
  private final boolean isForOneCall;
  private final long createdAt;
  private boolean isUsed;
  private Misses.@Nullable Miss firstMiss;
  private long firstMissBegun;
  private boolean firstMissIsAsync;

  SharedCache(LocalCache local, SharedCaches caches, boolean isForOneCall) {
    this.isForOneCall = isForOneCall;
    this.createdAt = local.state.now();
    this.local = local;
    this.caches = caches;
  }

  @Override
  public LocalCache local() {
    return local;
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
        ? local.lookUp(key, () -> local.target.get(key, valueLoader))
        : (T) local.loads.get(key, valueLoader);
  }

  @Override
  public @Nullable CompletableFuture<?> retrieve(Object key) {
    CompletableFuture<?> found = local.lookUp(key, () -> local.target.retrieve(key));
    if (found == null || local.mayHaveSecondLevel) { // that level may report its miss later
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
    boolean isFirstUse = takeFirstUse();
    Long missedAt = endMiss(key);
    if (isFirstUse
        || (missedAt == null
            && (CacheAnnotations.areAtWork() || caches.withUnmarkedPuts.contains(local.name)))) {
      try {
        local.replace(key, value, isFirstUse ? createdAt : local.state.now());
      } finally {
        caches.changed(local, key, value);
      }
    } else {
      if (missedAt == null) {
        local.state.isRefilled = local.state.wasClearedByApplication;
        if (local.contains(key)) {
          caches.replacedLocally(local.name);
        }
      }
      local.fill(key, value, missedAt == null ? local.state.now() : missedAt);
    }
  }

  @Override
  public @Nullable ValueWrapper putIfAbsent(Object key, @Nullable Object value) {
    long begun = Objects.requireNonNullElse(endMiss(key), local.state.now());
    ValueWrapper existing =
        local.isLate(key, begun) ? local.target.get(key) : local.target.putIfAbsent(key, value);
    if (existing == null) {
      local.removeIfLate(key, begun);
    }
    return existing;
  }

  @Override
  public void evict(Object key) {
    remove(
        key,
        () -> {
          local.target.evict(key);
          return true;
        });
  }

  @Override
  public boolean evictIfPresent(Object key) {
    return remove(key, () -> local.target.evictIfPresent(key));
  }

  @Override
  public void clear() {
    remove(
        null,
        () -> {
          local.target.clear();
          return true;
        });
  }

  @Override
  public boolean invalidate() {
    return remove(null, local.target::invalidate);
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

  /** Removes a key, or all for {@code null}. The others are told even if a second level fails. */
  private boolean remove(@Nullable Object key, BooleanSupplier removal) {
    if (key == null) {
      local.state.markCleared();
      local.state.wasClearedByApplication = true;
    } else {
      endMiss(key); // a put that follows is a new value
      local.markEvicted(key);
    }
    try {
      return removal.getAsBoolean();
    } finally {
      caches.changed(local, key, null);
    }
  }

  private synchronized boolean takeFirstUse() {
    boolean isFirst = isForOneCall && !isUsed;
    isUsed = true;
    return isFirst;
  }

  private <T> @Nullable T lookUp(Object key, Supplier<@Nullable T> query) {
    T found = local.lookUp(key, query);
    if (found == null) {
      beginMiss(key, false);
    }
    return found;
  }

  private synchronized void beginMiss(Object key, boolean async) {
    Misses.Miss miss = Misses.Miss.ofThisThread(key);
    long begun = local.state.now();
    local.state.misses.remember(miss, begun);
    if (takeFirstUse()) {
      firstMiss = miss;
      firstMissBegun = begun;
      firstMissIsAsync = async;
    } else if (firstMiss != null && firstMiss.key().equals(key)) {
      firstMiss = null;
    }
  }

  /** Returns when the loading of a value began; {@code null} if no miss came before. */
  private synchronized @Nullable Long endMiss(Object key) {
    Misses.Miss own = Misses.Miss.ofThisThread(key);
    if (firstMiss != null
        && firstMiss.key().equals(key)
        && (firstMissIsAsync || firstMiss.equals(own))) {
      local.state.misses.forget(firstMiss);
      if (!firstMissIsAsync) { // a Mono puts its value at each subscription
        firstMiss = null;
      }
      return firstMissBegun;
    }
    return local.state.misses.forget(own);
  }
}
