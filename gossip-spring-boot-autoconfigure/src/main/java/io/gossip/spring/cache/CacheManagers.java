package io.gossip.spring.cache;

import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.aop.scope.ScopedObject;
import org.springframework.beans.factory.config.SmartInstantiationAwareBeanPostProcessor;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.core.NativeDetector;
import org.springframework.util.ClassUtils;

/** Gives each cache manager a proxy of its own class, which wraps the listed caches. */
public final class CacheManagers implements SmartInstantiationAwareBeanPostProcessor {

  private static final String OF_LOAD_BALANCER =
      "org.springframework.cloud.loadbalancer.cache.LoadBalancerCacheManager";
  private static final Logger log = LoggerFactory.getLogger(CacheManagers.class);

  private final SharedCaches caches;

  /** Creates the post-processor for the caches with these names. */
  public CacheManagers(List<String> names) {
    this(
        new SharedCaches(
            names,
            System::nanoTime,
            (task, delay) ->
                CompletableFuture.delayedExecutor(
                        delay.toNanos(), TimeUnit.NANOSECONDS, Runnable::run)
                    .execute(task)));
  }

  CacheManagers(SharedCaches caches) {
    this.caches = caches;
  }

  /** Returns the listed caches. */
  public SharedCaches caches() {
    return caches;
  }

  /** Generates the class of the proxy when the application is built ahead of time. */
  @Override
  public Class<?> determineBeanType(Class<?> type, String name) {
    return isOfApplication(type) && canBeExtended(type)
        ? factory(type, true).getProxyClass(type.getClassLoader())
        : type;
  }

  @Override
  public Object postProcessAfterInitialization(Object bean, String name) {
    // The target of a scoped proxy comes here by itself.
    if (caches.names().isEmpty()
        || !isOfApplication(bean.getClass())
        || bean instanceof ScopedObject) {
      return bean;
    }
    if (canBeExtended(bean.getClass())) {
      try {
        return proxy(bean, true);
      } catch (
          RuntimeException e) { // a native image has only the class that the bean method declares
        log.debug("Cache manager '{}' cannot be extended", name, e);
      }
    }
    log.info(
        "Cache manager '{}' can be injected by its interfaces only, because {} needs a proxy, and"
            + " {} cannot be extended",
        name,
        SharedCaches.PROPERTY,
        bean.getClass().getName());
    return proxy(bean, false);
  }

  /** Returns whether this is a cache manager, and not the one that Spring Cloud has for itself. */
  static boolean isOfApplication(Class<?> type) {
    return CacheManager.class.isAssignableFrom(type)
        && ClassUtils.getAllInterfacesForClassAsSet(type).stream()
            .noneMatch(each -> each.getName().equals(OF_LOAD_BALANCER));
  }

  /** A final method would run on the empty fields of the proxy. */
  private static boolean canBeExtended(Class<?> type) {
    return !type.isInterface()
        && !Modifier.isFinal(type.getModifiers())
        && Arrays.stream(ClassUtils.getUserClass(type).getMethods())
            .noneMatch(
                method ->
                    method.getDeclaringClass() != Object.class
                        && Modifier.isFinal(method.getModifiers()));
  }

  private Object proxy(Object manager, boolean ofClass) {
    ProxyFactory factory = factory(manager.getClass(), ofClass);
    factory.setTarget(manager);
    return factory.getProxy(manager.getClass().getClassLoader());
  }

  private ProxyFactory factory(Class<?> type, boolean ofClass) {
    ProxyFactory factory = new ProxyFactory();
    factory.setTargetClass(type);
    factory.setProxyTargetClass(ofClass);
    if (!ofClass) {
      factory.setInterfaces(
          NativeDetector.inNativeImage()
              ? new Class<?>[] {CacheManager.class}
              : ClassUtils.getAllInterfacesForClass(type));
    }
    factory.addAdvice(new Wrapping());
    return factory;
  }

  /** Wraps the listed caches of one manager. */
  private final class Wrapping implements MethodInterceptor {

    private final Map<String, LocalCache> current = new ConcurrentHashMap<>();

    @Override
    public @Nullable Object invoke(MethodInvocation call) throws Throwable {
      Object result = call.proceed();
      String method = call.getMethod().getName();
      if (result instanceof Cache cache
          && method.equals("getCache")
          && call.getArguments().length == 1
          && call.getArguments()[0] instanceof String name
          && caches.names().contains(name)) {
        return wrap(name, cache);
      }
      if (method.equals("resetCaches")) {
        current.values().forEach(local -> new SharedCache(local, caches).clear());
      }
      return result;
    }

    private Cache wrap(String name, Cache cache) {
      Cache target = CacheTypes.undecorated(cache);
      if (target instanceof SharedCache) {
        return cache; // it comes from another manager
      }
      LocalCache local = current.get(name);
      if (local == null || !local.target.equals(target)) {
        local = caches.add(name, target);
        if (local == null) {
          return cache;
        }
        current.put(name, local);
      }
      return CacheTypes.replaceInside(cache, new SharedCache(local, caches));
    }
  }
}
