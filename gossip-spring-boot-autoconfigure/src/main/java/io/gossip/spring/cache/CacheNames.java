package io.gossip.spring.cache;

import io.gossip.spring.diagnostics.InvalidGossipPropertyException;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.cache.interceptor.CacheAspectSupport;
import org.springframework.cache.interceptor.SimpleCacheResolver;
import org.springframework.util.ClassUtils;
import org.springframework.util.PatternMatchUtils;

/** The check of {@code gossip.cache.names} against the caches of the application. */
final class CacheNames {

  private static final Logger log = LoggerFactory.getLogger(CacheNames.class);

  private CacheNames() {}

  /**
   * Asks each manager for each listed cache, which wraps it.
   *
   * @throws InvalidGossipPropertyException if a cache cannot exist or is not local
   */
  static void check(Set<String> names, ListableBeanFactory beans, CachedMethods methods) {
    List<CacheManager> managers =
        beans.getBeansOfType(CacheManager.class, false, true).values().stream()
            .filter(manager -> CacheManagers.isOfApplication(manager.getClass()))
            .toList();
    if (managers.isEmpty()) {
      log.warn(
          "{} is {}, but has no effect, because no CacheManager is a bean: add"
              + " spring-boot-starter-cache and @EnableCaching",
          SharedCaches.PROPERTY,
          names);
      return;
    }
    Set<String> known = new TreeSet<>();
    managers.forEach(manager -> known.addAll(manager.getCacheNames()));
    exact(names).forEach(name -> checkLocal(name, managers, known));
    known.addAll(methods.names());
    for (String name : names) {
      if (known.stream().noneMatch(each -> PatternMatchUtils.simpleMatch(name, each))) {
        log.warn(
            "{} has '{}', but annotations and cache managers name only {}: correct the name. If"
                + " only your code uses this cache, declare it, as with spring.cache.cache-names",
            SharedCaches.PROPERTY,
            name,
            known);
      }
    }
  }

  /**
   * Fails if annotations use a manager that is no bean, as a {@code CachingConfigurer} can make
   * them do.
   */
  static void checkManagerOfAnnotations(Set<String> names, ListableBeanFactory beans) {
    for (String name : exact(names)) {
      for (CacheAspectSupport aspect : beans.getBeansOfType(CacheAspectSupport.class).values()) {
        Cache cache =
            CacheAnnotations.resolverOf(aspect) instanceof SimpleCacheResolver resolver
                ? cacheAtStart(resolver.getCacheManager(), name)
                : null;
        if (cache != null
            && !(CacheTypes.undecorated(cache) instanceof ListedCache)
            && CacheTypes.storeOf(cache) != null) {
          throw new InvalidGossipPropertyException(
              SharedCaches.PROPERTY,
              name,
              "must name caches of a CacheManager bean, but the annotations use another manager"
                  + " (let your CachingConfigurer return the bean)");
        }
      }
    }
  }

  private static List<String> exact(Set<String> names) {
    return names.stream().filter(name -> !SharedCaches.isPattern(name)).toList();
  }

  private static @Nullable Cache cacheAtStart(CacheManager manager, String name) {
    try {
      return manager.getCache(name);
    } catch (RuntimeException e) { // it may need the tenant of a request
      log.debug("Cache '{}' cannot be checked at the start", name, e);
      return null;
    }
  }

  private static void checkLocal(String name, List<CacheManager> managers, Set<String> known) {
    List<Cache> found =
        managers.stream()
            .map(manager -> cacheAtStart(manager, name))
            .filter(Objects::nonNull)
            .map(CacheTypes::undecorated)
            .toList();
    if (found.isEmpty()
        && managers.stream()
            .anyMatch(manager ->
                !ClassUtils.getUserClass(manager).getName().startsWith("org.springframework."))) {
      return; // it may have the cache for a tenant
    }
    if (found.isEmpty()) {
      throw new InvalidGossipPropertyException(
          SharedCaches.PROPERTY,
          name,
          "must name caches of the application, which has "
              + known
              + " (correct the name, or add it to spring.cache.cache-names)");
    }
    if (found.stream().noneMatch(ListedCache.class::isInstance)) {
      Cache cache = found.get(0);
      throw new InvalidGossipPropertyException(
          SharedCaches.PROPERTY,
          name,
          CacheTypes.storeOf(cache) == null
              ? "must name local caches (Caffeine, ConcurrentMapCache, or a local JCache), not a "
                  + cache.getClass().getName()
                  + " (if it has a local level, return that from getNativeCache(); a cache that is"
                  + " only on a server needs no messages, so remove its name)"
              : "must name caches whose manager can get a proxy (this one was created too early:"
                  + " inject it into post-processors with @Lazy)");
    }
  }
}
