package io.gossip.spring.settings.scope;

import io.gossip.spring.settings.binding.Inspection;
import io.gossip.spring.settings.binding.Origins;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.support.RootBeanDefinition;

/**
 * Lets the replacement of one bean wait for a moment in which none of its methods runs that take a
 * lock. The new instance has locks of its own, so two calls would run at once. The locks of a
 * library guard only its own instance. Thread-safe.
 */
final class LockingCalls implements MethodInterceptor {

  /*
   * Short calls that queue for one lock leave no pause. So new calls are held back now and then:
   * while that queue moves, and not while it waits for a long call.
   */
  private static final Duration LONGEST_STANDSTILL = Duration.ofMillis(100);
  private static final Duration LONGEST_HOLD = Duration.ofSeconds(1);
  private static final Duration BETWEEN_HOLDS = Duration.ofSeconds(2);

  private final Map<String, Boolean> locking = new ConcurrentHashMap<>();
  private final Lock lock = new ReentrantLock();
  private final Condition changed = lock.newCondition();
  private final BeanDefinition definition;
  private final Inspection inspection;

  private int running;

  /** While it is set and no call runs, new calls wait for the replacement, which is brief. */
  private boolean isReplacementDue;

  private boolean isHolding;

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
    enter();
    try {
      return call.proceed();
    } finally {
      leave();
    }
  }

  /** Runs the replacement between such calls, or beside them from the deadline on. */
  <T> T between(Supplier<T> replace, long deadline) {
    lock.lock();
    try {
      isReplacementDue = true;
      try {
        while (running > 0 && deadline - System.nanoTime() > 0) {
          long holdEnd = System.nanoTime() + LONGEST_HOLD.toNanos();
          int before;
          do {
            before = running;
            awaitPause(LONGEST_STANDSTILL, deadline, /* holdsCalls= */ true);
          } while (running < before && holdEnd - System.nanoTime() > 0);
          awaitPause(BETWEEN_HOLDS, deadline, /* holdsCalls= */ false);
        }
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      }
      isReplacementDue = false;
      changed.signalAll();
      return replace.get();
    } finally {
      lock.unlock();
    }
  }

  private void awaitPause(Duration longest, long deadline, boolean holdsCalls)
      throws InterruptedException {
    isHolding = holdsCalls;
    changed.signalAll();
    long left = Math.min(longest.toNanos(), deadline - System.nanoTime());
    while (running > 0 && left > 0) {
      left = changed.awaitNanos(left);
    }
  }

  private void enter() {
    lock.lock();
    try {
      while (isReplacementDue && (isHolding || running == 0)) {
        changed.awaitUninterruptibly();
      }
      running++;
    } finally {
      lock.unlock();
    }
  }

  private void leave() {
    lock.lock();
    try {
      if (--running == 0) {
        changed.signalAll();
      }
    } finally {
      lock.unlock();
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
