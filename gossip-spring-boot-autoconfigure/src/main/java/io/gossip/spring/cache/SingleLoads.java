package io.gossip.spring.cache;

import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.cache.Cache;

/**
 * The loads of {@code sync = true}: callers of one key share one load, until the key is evicted.
 * Thread-safe.
 *
 * <p>The caches do this themselves, but under a lock for which an eviction waits, and with it all
 * that arrive later. And Caffeine's clear overlooks such a load.
 */
final class SingleLoads {

  record Load(long begun, Thread thread, CompletableFuture<@Nullable Object> value) {}

  private final LocalCache cache;
  private final Map<Object, Load> running;

  SingleLoads(LocalCache cache) {
    this.cache = cache;
    this.running = cache.state.loads;
  }

  @Nullable Object get(Object key, Callable<?> loader) {
    while (true) {
      Cache.ValueWrapper hit = cache.lookUp(key, () -> cache.target.get(key));
      if (hit != null) {
        return hit.get();
      }
      Load own = newLoad();
      Load other = register(key, own);
      if (other == null) {
        return load(key, own, loader);
      }
      if (other.thread.equals(own.thread)) {
        return call(key, loader); // a thread must not wait for itself
      }
      if (other.value.handle((value, failure) -> failure == null).join()) {
        return other.value.join();
      }
    }
  }

  CompletableFuture<?> retrieve(Object key, Supplier<? extends CompletableFuture<?>> loader) {
    CompletableFuture<?> hit = stored(key);
    if (hit != null) {
      return hit;
    }
    Load own = newLoad();
    Load other = register(key, own);
    if (other != null) {
      return other.value.copy();
    }
    try {
      hit = cache.contains(key) ? stored(key) : null; // another load may just have ended
      CompletableFuture<?> result =
          hit != null
              ? hit
              : loader
                  .get()
                  .whenComplete((value, failure) -> {
                    if (failure == null
                        && (value != null || !CacheTypes.refusesNull(cache.target))) {
                      cache.fill(key, value, own.begun);
                    }
                  });
      result.whenComplete((value, failure) -> end(key, own, value, failure));
      return own.value.copy(); // one caller cannot cancel it for the others
    } catch (RuntimeException | Error e) {
      end(key, own, null, e);
      throw e;
    }
  }

  private Load newLoad() {
    return new Load(cache.state.now(), Thread.currentThread(), new CompletableFuture<>());
  }

  /** Returns the load to wait for, or {@code null} if the caller has to run its own. */
  private @Nullable Load register(Object key, Load own) {
    Load current =
        running.merge(key, own, (old, fresh) -> cache.isLate(key, old.begun) ? fresh : old);
    return own.equals(current) ? null : current;
  }

  private @Nullable Object load(Object key, Load own, Callable<?> loader) {
    try {
      // Another load may just have ended.
      Cache.ValueWrapper hit = cache.contains(key) ? cache.target.get(key) : null;
      Object value = hit != null ? hit.get() : call(key, loader);
      if (hit == null) {
        cache.fill(key, value, own.begun);
      }
      end(key, own, value, null);
      return value;
    } catch (RuntimeException | Error e) {
      end(key, own, null, e);
      throw e;
    }
  }

  private static @Nullable Object call(Object key, Callable<?> loader) {
    try {
      return loader.call();
    } catch (Exception e) {
      throw new Cache.ValueRetrievalException(key, loader, e);
    }
  }

  private @Nullable CompletableFuture<?> stored(Object key) {
    CompletableFuture<?> hit = cache.lookUp(key, () -> cache.target.retrieve(key));
    return hit == null
        ? null
        : hit.<@Nullable Object>thenApply(
            value -> value instanceof Cache.ValueWrapper wrapper ? wrapper.get() : value);
  }

  private void end(Object key, Load load, @Nullable Object value, @Nullable Throwable failure) {
    running.remove(key, load);
    if (failure == null) {
      load.value.complete(value);
    } else {
      load.value.completeExceptionally(failure);
    }
  }
}
