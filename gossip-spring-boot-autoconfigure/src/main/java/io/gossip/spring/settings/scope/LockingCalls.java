package io.gossip.spring.settings.scope;

import io.gossip.spring.binding.Inspection;
import io.gossip.spring.binding.Origins;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.support.RootBeanDefinition;

/**
 * Holds up the replacement of one bean while a method of the application runs that takes a lock.
 * The new instance has locks of its own, so two calls would run at once. The locks of a library
 * guard only its own instance. Thread-safe.
 */
final class LockingCalls implements MethodInterceptor {

  private static final int LONGEST_WAIT_SECONDS = 30;

  private final ReentrantReadWriteLock replacement = new ReentrantReadWriteLock();
  private final Map<String, Boolean> locking = new ConcurrentHashMap<>();
  private final BeanDefinition definition;
  private final Inspection inspection;

  LockingCalls(BeanDefinition definition, Inspection inspection) {
    this.inspection = inspection;
    this.definition = definition;
  }

  @Override
  public @Nullable Object invoke(MethodInvocation call) throws Throwable {
    Object bean = call.getThis();
    if (bean == null
        || !locking.computeIfAbsent(call.getMethod().getName(), method -> locks(bean, method))) {
      return call.proceed();
    }
    Lock shared = replacement.readLock();
    shared.lock();
    try {
      return call.proceed();
    } finally {
      shared.unlock();
    }
  }

  /** Runs the replacement between such calls, or beside one that does not end. */
  void between(Runnable replace) {
    boolean isAlone = false;
    try {
      isAlone = replacement.writeLock().tryLock(LONGEST_WAIT_SECONDS, TimeUnit.SECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    try {
      replace.run();
    } finally {
      if (isAlone) {
        replacement.writeLock().unlock();
      }
    }
  }

  private boolean locks(Object bean, String method) {
    Class<?> type = AopProxyUtils.ultimateTargetClass(bean);
    boolean isOfLibrary =
        definition instanceof RootBeanDefinition root
            && root.getResolvedFactoryMethod() != null
            && !Origins.areOfOneProject(
                type.getName(), root.getResolvedFactoryMethod().getDeclaringClass().getName());
    return !isOfLibrary && inspection.locks(type, method);
  }
}
