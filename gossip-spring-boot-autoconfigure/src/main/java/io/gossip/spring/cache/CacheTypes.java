package io.gossip.spring.cache;

import com.github.benmanes.caffeine.cache.LoadingCache;
import java.util.HashMap;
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

  private static final boolean HAS_JCACHE =
      ClassUtils.isPresent("javax.cache.Cache", CacheTypes.class.getClassLoader());

  static final boolean HAS_JCACHE_ANNOTATIONS =
      HAS_JCACHE
          && ClassUtils.isPresent(
              "org.springframework.cache.jcache.interceptor.JCacheOperationSource",
              CacheTypes.class.getClassLoader());

  private CacheTypes() {}

  /**
   * Returns the entries that a cache has in this process, or {@code null} if it is not known to
   * have any.
   */
  static @Nullable LocalStore storeOf(Cache cache) {
    Object store = cache.getNativeCache();
    if (store instanceof Cache level && !level.equals(cache)) {
      return storeOf(level);
    }
    // The maps of Hazelcast and Redisson are on servers.
    return store instanceof Map
            && !(cache instanceof ConcurrentMapCache || store instanceof ConcurrentHashMap)
        ? null
        : storeIn(store);
  }

  /** Returns the entries in a native cache. */
  static @Nullable LocalStore storeIn(Object store) {
    if (store instanceof Map<?, ?> map) {
      return new LocalStore.OfMap(map, map);
    }
    if (store instanceof NoOpCache) {
      return new LocalStore.OfMap(store, new HashMap<>());
    }
    LocalStore caffeine = HAS_CAFFEINE ? CaffeineStore.of(store) : null;
    return caffeine == null && HAS_JCACHE ? JCacheStore.of(store) : caffeine;
  }

  /**
   * Returns whether the cache is of one of Spring's classes, which have one level and store keys as
   * they are.
   */
  static boolean isOfSpring(Cache cache) {
    return cache.getClass().getName().startsWith("org.springframework.cache.");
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
