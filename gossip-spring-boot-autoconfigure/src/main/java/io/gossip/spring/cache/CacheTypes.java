package io.gossip.spring.cache;

import com.github.benmanes.caffeine.cache.LoadingCache;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.springframework.cache.Cache;
import org.springframework.cache.caffeine.CaffeineCache;
import org.springframework.cache.concurrent.ConcurrentMapCache;
import org.springframework.cache.support.AbstractValueAdaptingCache;
import org.springframework.cache.support.NoOpCache;
import org.springframework.cache.transaction.TransactionAwareCacheDecorator;
import org.springframework.util.ClassUtils;

/** What is known about the classes of caches. Works without the optional libraries. */
final class CacheTypes {

  static final boolean HAS_TRANSACTIONS =
      ClassUtils.isPresent(
          "org.springframework.transaction.support.TransactionSynchronizationManager",
          CacheTypes.class.getClassLoader());
  private static final boolean HAS_DECORATOR =
      HAS_TRANSACTIONS
          && ClassUtils.isPresent(
              "org.springframework.cache.transaction.TransactionAwareCacheDecorator",
              CacheTypes.class.getClassLoader());
  private static final boolean HAS_CAFFEINE =
      ClassUtils.isPresent(
          "com.github.benmanes.caffeine.cache.Cache", CacheTypes.class.getClassLoader());

  private CacheTypes() {}

  /** Returns the entries of a cache in this process, or {@code null} for any other cache. */
  static @Nullable Map<?, ?> entries(Cache cache) {
    Object store = cache.getNativeCache();
    if (HAS_CAFFEINE && store instanceof com.github.benmanes.caffeine.cache.Cache<?, ?> caffeine) {
      return caffeine.asMap();
    }
    if (cache instanceof ConcurrentMapCache || store instanceof ConcurrentHashMap) {
      return (Map<?, ?>) store;
    }
    return cache instanceof NoOpCache ? Map.of() : null;
  }

  /** Returns whether the cache has a loader of its own, so that it never misses. */
  static boolean loadsItself(Cache cache) {
    return HAS_CAFFEINE && cache.getNativeCache() instanceof LoadingCache;
  }

  /**
   * Returns what gives a shared cache the class of its target, if that is one of Spring's. A
   * general proxy would not do, because the getters of these classes are final.
   */
  static Function<SharedCache, ListedCache> withClassOf(Cache target) {
    return switch (target.getClass().getName()) {
      case "org.springframework.cache.caffeine.CaffeineCache" ->
          SharedCaffeineCache.like((CaffeineCache) target);
      case "org.springframework.cache.concurrent.ConcurrentMapCache" ->
          shared -> new SharedMapCache((ConcurrentMapCache) target, shared);
      default -> shared -> shared;
    };
  }

  static boolean refusesNull(Cache cache) {
    return cache instanceof AbstractValueAdaptingCache adapting && !adapting.isAllowNullValues();
  }

  /** Returns the cache inside Spring's decorator for transactions, or the cache itself. */
  static Cache undecorated(Cache cache) {
    return HAS_DECORATOR && cache instanceof TransactionAwareCacheDecorator decorator
        ? undecorated(decorator.getTargetCache())
        : cache;
  }

  /**
   * Replaces the cache inside that decorator, which delays puts: they are checked when they happen.
   */
  static Cache replaceInside(Cache cache, Cache replacement) {
    return HAS_DECORATOR && cache instanceof TransactionAwareCacheDecorator
        ? new TransactionAwareCacheDecorator(replacement)
        : replacement;
  }
}
