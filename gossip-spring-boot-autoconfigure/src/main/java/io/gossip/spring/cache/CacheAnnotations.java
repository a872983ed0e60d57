package io.gossip.spring.cache;

import java.lang.reflect.AccessibleObject;
import java.lang.reflect.Method;
import java.util.Collection;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Set;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.support.AbstractBeanFactoryPointcutAdvisor;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.cache.Cache;
import org.springframework.cache.interceptor.BeanFactoryCacheOperationSourceAdvisor;
import org.springframework.cache.interceptor.CacheAspectSupport;
import org.springframework.cache.interceptor.CacheOperationInvocationContext;
import org.springframework.cache.interceptor.CacheResolver;
import org.springframework.cache.jcache.interceptor.BeanFactoryJCacheOperationSourceAdvisor;
import org.springframework.core.PriorityOrdered;

/**
 * Tells Spring's work for a cache annotation from the code of the application. A cache gets the
 * same calls from both, so the thread is marked around that work.
 */
public final class CacheAnnotations implements BeanPostProcessor, PriorityOrdered {

  /** It has a class of the JDK, so that a thread of a container does not keep the application. */
  private static final ThreadLocal<boolean[]> MARK = ThreadLocal.withInitial(() -> new boolean[1]);

  private final boolean isUsed;
  private final Set<Object> marked =
      Collections.synchronizedSet(Collections.newSetFromMap(new IdentityHashMap<>()));

  /** Creates the post-processor. It does nothing in a build ahead of time that lists no cache. */
  public CacheAnnotations(boolean isUsed) {
    this.isUsed = isUsed;
  }

  /** Returns whether this thread works for an annotation, outside the annotated method. */
  static boolean areAtWork() {
    return MARK.get()[0];
  }

  /** Returns an advice that does the same as one of Spring's for caches, and marks its work. */
  static MethodInterceptor marking(MethodInterceptor advice) {
    return new MarkingAdvice(advice);
  }

  @Override
  public Object postProcessAfterInitialization(Object bean, String name) {
    if (isUsed
        && bean instanceof AbstractBeanFactoryPointcutAdvisor advisor
        && (bean instanceof BeanFactoryCacheOperationSourceAdvisor
            || (CacheTypes.HAS_JCACHE_ANNOTATIONS
                && bean instanceof BeanFactoryJCacheOperationSourceAdvisor))
        && advisor.getAdvice() instanceof MethodInterceptor advice) {
      advisor.setAdvice(marking(advice));
      marked.add(advice);
    }
    return bean;
  }

  /** The advisors are created for the first bean that may need a proxy. */
  @Override
  public int getOrder() {
    return LOWEST_PRECEDENCE;
  }

  /**
   * Marks at least the default resolver of an aspect that has no such advisor, as with AspectJ.
   * Returns whether it is one.
   */
  boolean markResolverOf(CacheAspectSupport aspect) {
    if (marked.contains(aspect)) {
      return false;
    }
    aspect.afterSingletonsInstantiated(); // chooses the default, if Spring has not called it yet
    CacheResolver resolver = aspect.getCacheResolver();
    if (resolver != null) {
      aspect.setCacheResolver(new MarkingResolver(resolver));
    }
    return true;
  }

  /** Returns the resolver of the application. */
  static @Nullable CacheResolver resolverOf(CacheAspectSupport aspect) {
    CacheResolver resolver = aspect.getCacheResolver();
    return resolver instanceof MarkingResolver marking ? marking.resolver : resolver;
  }

  private record MarkingResolver(CacheResolver resolver) implements CacheResolver {

    @Override
    public Collection<? extends Cache> resolveCaches(CacheOperationInvocationContext<?> call) {
      boolean[] mark = MARK.get();
      boolean before = mark[0];
      mark[0] = true;
      try {
        return resolver.resolveCaches(call);
      } finally {
        mark[0] = before;
      }
    }
  }

  private record MarkingAdvice(MethodInterceptor advice) implements MethodInterceptor {

    @Override
    public @Nullable Object invoke(MethodInvocation call) throws Throwable {
      boolean[] mark = MARK.get();
      boolean before = mark[0];
      mark[0] = true;
      try {
        return advice.invoke(new UnmarkedCall(call));
      } finally {
        mark[0] = before;
      }
    }
  }

  /** The annotated method itself, which may run on another thread. */
  private record UnmarkedCall(MethodInvocation call) implements MethodInvocation {

    @Override
    public @Nullable Object proceed() throws Throwable {
      boolean[] mark = MARK.get();
      boolean before = mark[0];
      mark[0] = false;
      try {
        return call.proceed();
      } finally {
        mark[0] = before;
      }
    }

    @Override
    public Method getMethod() {
      return call.getMethod();
    }

    @Override
    public @Nullable Object[] getArguments() {
      return call.getArguments();
    }

    @Override
    public @Nullable Object getThis() {
      return call.getThis();
    }

    @Override
    public AccessibleObject getStaticPart() {
      return call.getStaticPart();
    }
  }
}
