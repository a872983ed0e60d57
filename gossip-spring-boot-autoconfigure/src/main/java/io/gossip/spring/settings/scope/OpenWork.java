package io.gossip.spring.settings.scope;

import java.sql.Connection;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.scope.ScopedObject;
import org.springframework.scheduling.concurrent.ThreadPoolTaskExecutor;
import org.springframework.util.ClassUtils;

/**
 * What would fail if one instance of a bean were destroyed now: its calls, its jobs, and what its
 * calls have returned. Thread-safe.
 */
final class OpenWork {

  /**
   * How long a result counts as in use if it does not show its end, like the body of a response.
   */
  private static final long UNKNOWN_USE_NANOS = TimeUnit.MINUTES.toNanos(1);

  private static final boolean HAS_JDBC = ClassUtils.isPresent("java.sql.Connection", null);

  private static final List<Class<?>> USED_LATER =
      Stream.of(
              "java.lang.AutoCloseable",
              "org.reactivestreams.Publisher",
              "org.springframework.http.client.ClientHttpRequest")
          .filter(name -> ClassUtils.isPresent(name, OpenWork.class.getClassLoader()))
          .<Class<?>>map(name -> ClassUtils.resolveClassName(name, OpenWork.class.getClassLoader()))
          .toList();

  private final AtomicInteger calls = new AtomicInteger();
  private final Set<Object> results =
      Collections.synchronizedSet(Collections.newSetFromMap(new WeakHashMap<>()));
  private volatile long usedUntil = System.nanoTime();

  /** Makes a call, and notes its result. */
  @Nullable Object call(MethodInvocation call) throws Throwable {
    calls.incrementAndGet();
    try {
      Object result = call.proceed();
      if (result instanceof Future || (HAS_JDBC && result instanceof Connection)) {
        results.add(result);
      } else if (isUsedLater(result)
          && call.getMethod().getDeclaringClass() != ScopedObject.class) {
        usedUntil = System.nanoTime() + UNKNOWN_USE_NANOS;
      }
      return result;
    } finally {
      calls.decrementAndGet();
    }
  }

  /**
   * Returns whether a replaced bean can be destroyed. A thread pool takes no jobs after its last
   * call.
   */
  boolean hasEnded(Object bean) {
    return calls.get() == 0
        && usedUntil - System.nanoTime() <= 0
        && Stream.of(results.toArray()).allMatch(OpenWork::isDone)
        && drain(bean);
  }

  private static boolean isUsedLater(@Nullable Object result) {
    for (Class<?> type : USED_LATER) {
      if (type.isInstance(result)) {
        return true;
      }
    }
    return false;
  }

  private static boolean isDone(Object result) {
    if (result instanceof Future<?> future) {
      return future.isDone() || future instanceof ScheduledFuture; // it may repeat for ever
    }
    try {
      return ((Connection) result).isClosed();
    } catch (Exception e) { // not SQLException, because a runtime may lack that module
      return true;
    }
  }

  /**
   * A job that passes from the queue to a thread is in neither, so the pool is asked to end by
   * itself.
   */
  private static boolean drain(Object bean) {
    Object pool =
        bean instanceof ThreadPoolTaskExecutor spring ? spring.getThreadPoolExecutor() : bean;
    if (pool instanceof ThreadPoolExecutor executor) {
      executor.shutdown();
      return executor.isTerminated();
    }
    return true;
  }
}
