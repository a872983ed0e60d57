package io.gossip.spring.loadbalancer;

import io.gossip.spring.discovery.ServiceInstances;
import java.util.Collection;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import org.springframework.cache.Cache;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.loadbalancer.cache.LoadBalancerCacheManager;

/**
 * Keeps instances of the cluster out of the load balancer's cache, which would return them for up
 * to 35 s after they are gone. If an application's own list of instances asks for caching, only
 * instances of other registries are cached. It would not be enough to remove instances from the
 * cache when they change, because a look-up in progress would then put the old list back.
 */
record CacheBypass(LoadBalancerCacheManager manager) implements LoadBalancerCacheManager {

  @Override
  public @Nullable Cache getCache(String name) {
    Cache cache = manager.getCache(name);
    return cache == null ? null : new BypassingCache(cache);
  }

  @Override
  public Collection<String> getCacheNames() {
    return manager.getCacheNames();
  }

  private record BypassingCache(Cache cache) implements Cache {

    @Override
    public String getName() {
      return cache.getName();
    }

    @Override
    public Object getNativeCache() {
      return cache.getNativeCache();
    }

    @Override
    public @Nullable ValueWrapper get(Object key) {
      return cache.get(key);
    }

    @Override
    public <T> @Nullable T get(Object key, @Nullable Class<T> type) {
      return cache.get(key, type);
    }

    @Override
    public <T> @Nullable T get(Object key, Callable<T> loader) {
      ValueWrapper known = cache.get(key);
      if (known != null) {
        @SuppressWarnings("unchecked") // the type of the value that was put under this key
        T value = (T) known.get();
        return value;
      }
      try {
        T loaded = loader.call();
        put(key, loaded);
        return loaded;
      } catch (Exception e) {
        throw new ValueRetrievalException(key, loader, e);
      }
    }

    @Override
    public void put(Object key, @Nullable Object value) {
      if (!hasClusterInstances(value)) {
        cache.put(key, value);
      }
    }

    @Override
    public void evict(Object key) {
      cache.evict(key);
    }

    @Override
    public void clear() {
      cache.clear();
    }

    private static boolean hasClusterInstances(@Nullable Object value) {
      return value instanceof Collection<?> list
          && list.stream()
              .anyMatch(each ->
                  each instanceof ServiceInstance instance
                      && ServiceInstances.isOfCluster(instance));
    }
  }
}
