package io.gossip.spring.cache;

import io.gossip.spring.support.beans.ProxyingPostProcessor;
import io.gossip.spring.support.tasks.Background;
import java.util.ArrayList;
import java.util.List;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.core.NativeDetector;
import org.springframework.util.ClassUtils;

/** Gives each cache manager a proxy of its own class, which wraps the listed caches. */
public final class CacheManagers extends ProxyingPostProcessor implements DisposableBean {

  private static final String OF_LOAD_BALANCER =
      "org.springframework.cloud.loadbalancer.cache.LoadBalancerCacheManager";
  private static final Logger log = LoggerFactory.getLogger(CacheManagers.class);

  private final Background timer = new Background("gossip-evictions");
  private final SharedCaches caches;

  /** Creates the post-processor for the caches with these names. */
  public CacheManagers(List<String> names) {
    this.caches = new SharedCaches(names, System::nanoTime, timer::after, EvictionQueue.threads());
    timer.start();
  }

  CacheManagers(SharedCaches caches) {
    this.caches = caches;
  }

  @Override
  public void destroy() {
    timer.stop();
  }

  /** Returns the listed caches. */
  public SharedCaches caches() {
    return caches;
  }

  @Override
  protected boolean isCandidate(Class<?> type) {
    return isOfApplication(type);
  }

  @Override
  protected @Nullable MethodInterceptor interceptor(Object bean, String name) {
    return caches.names().isEmpty() ? null : new Wrapping();
  }

  @Override
  protected Object withoutSubclass(Object bean, String name, MethodInterceptor interceptor) {
    log.info(
        "Cache manager '{}' can be injected by its interfaces only, because {} needs a proxy, and"
            + " {} cannot be extended",
        name,
        SharedCaches.PROPERTY,
        bean.getClass().getName());
    return NativeDetector.inNativeImage()
        ? interfaceProxy(bean, interceptor, CacheManager.class)
        : interfaceProxy(bean, interceptor, ClassUtils.getAllInterfaces(bean));
  }

  /** Returns whether this is a cache manager, and not the one that Spring Cloud has for itself. */
  static boolean isOfApplication(Class<?> type) {
    return CacheManager.class.isAssignableFrom(type)
        && ClassUtils.getAllInterfacesForClassAsSet(type).stream()
            .noneMatch(each -> each.getName().equals(OF_LOAD_BALANCER));
  }

  /** Wraps the listed caches of one manager. */
  private final class Wrapping implements MethodInterceptor {

    @Override
    public @Nullable Object invoke(MethodInvocation call) throws Throwable {
      String method = call.getMethod().getName();
      List<Cache> reset =
          method.equals("resetCaches") && call.getThis() instanceof CacheManager manager
              ? listedOf(manager)
              : List.of();
      Object result = call.proceed();
      if (result instanceof Cache cache
          && method.equals("getCache")
          && call.getArguments().length == 1
          && call.getArguments()[0] instanceof String name
          && caches.isListed(name)) {
        return wrap(name, cache);
      }
      reset.forEach(Cache::clear);
      return result;
    }

    private List<Cache> listedOf(CacheManager manager) {
      List<Cache> listed = new ArrayList<>();
      for (String name : caches.inUse()) {
        Cache cache = manager.getCacheNames().contains(name) ? manager.getCache(name) : null;
        if (cache != null && CacheTypes.storeOf(cache) != null) {
          listed.add(wrap(name, CacheTypes.undecorated(cache)));
        }
      }
      return listed;
    }

    private Cache wrap(String name, Cache cache) {
      Cache target = CacheTypes.undecorated(cache);
      // A listed one comes from another manager, and may have been kept since an earlier call.
      LocalCache local =
          target instanceof ListedCache listed ? listed.local() : caches.add(name, target);
      if (local == null) {
        return cache;
      }
      return CacheAnnotations.areAtWork() ? local.forOneCall(cache) : local.forApplication(cache);
    }
  }
}
