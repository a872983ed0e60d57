package io.gossip.spring.settings.scope;

import io.gossip.membership.OneLine;
import io.gossip.spring.settings.binding.Inspection;
import io.gossip.spring.settings.binding.KeyReads;
import java.net.BindException;
import java.nio.channels.OverlappingFileLockException;
import java.util.Collections;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import org.aopalliance.intercept.MethodInterceptor;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.aop.framework.Advised;
import org.springframework.aop.scope.ScopedProxyUtils;
import org.springframework.beans.factory.ObjectFactory;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.config.Scope;
import org.springframework.core.NestedExceptionUtils;

/**
 * The refresh scope, with a note of the properties that each of its beans has read. Thread-safe.
 */
public final class WatchedScope implements Scope {
  private static final int MOST_ATTEMPTS = 3;
  private static final Logger log = LoggerFactory.getLogger(WatchedScope.class);

  private final Map<String, KeyReads> reads = new ConcurrentHashMap<>();

  private final Set<String> withWatchedCalls = ConcurrentHashMap.newKeySet();
  private final Map<String, LockingCalls> locking = new ConcurrentHashMap<>();
  private final Scope scope;
  private final ConfigurableListableBeanFactory beanFactory;
  private final ScopedInstances instances;
  private final Inspection inspection;
  private final BiPredicate<String, RuntimeException> recovery;
  private final Predicate<String> isOutdated;

  /**
   * Wraps a scope.
   *
   * @param recovery is told when a bean cannot be built, and returns whether to try once more
   * @param isOutdated tells whether a key of a bean has changed since the last wave
   */
  public WatchedScope(
      Scope scope,
      ConfigurableListableBeanFactory beanFactory,
      ScopedInstances instances,
      Inspection inspection,
      BiPredicate<String, RuntimeException> recovery,
      Predicate<String> isOutdated) {
    this.scope = scope;
    this.beanFactory = beanFactory;
    this.instances = instances;
    this.inspection = inspection;
    this.recovery = recovery;
    this.isOutdated = isOutdated;
  }

  /** Returns the beans that have been built, with what they have read. */
  public Map<String, KeyReads> reads() {
    return Collections.unmodifiableMap(reads);
  }

  /** Counts the calls of a bean, and notes what it reads in them, because it may keep that. */
  public void watchCalls(String name) {
    String proxyName = ScopedProxyUtils.getOriginalBeanName(name);
    if (beanFactory.containsSingleton(proxyName)
        && withWatchedCalls.add(name)
        && beanFactory.getBean(proxyName) instanceof Advised proxy
        && !proxy.isFrozen()) {
      proxy.addAdvice(
          0,
          (MethodInterceptor)
              call -> {
                KeyReads outer = readsOf(name).enter();

                try {
                  Object result = instances.workOf(name).call(call);
                  instances.servlets.note(name, call);
                  return result;
                } finally {

                  KeyReads.leave(outer);
                }
              });
      LockingCalls calls = new LockingCalls(beanFactory.getMergedBeanDefinition(name), inspection);
      locking.put(name, calls);
      proxy.addAdvice(0, calls); // before a call counts as work of the old instance
    }
  }

  /**
   * Returns whether a sample of a bean can be built now. A bean with scheduled jobs is not tried,
   * because the sample would run them.
   */
  public boolean canBeBuilt(String name) {
    try {
      if (!instances.jobs().has(name)) {
        instances.samples.build(name);
      }
      return true;
    } catch (RuntimeException e) {
      if (!isTaken(e)) {
        log.warn(
            "Bean {} cannot be built after a change of the settings, so its old instance stays",
            name,
            OneLine.trace(e));
      }
      return isTaken(e);
    }
  }

  /**
   * Takes the present instance out of the scope, unless a sample shows that its successor would
   * fail.
   *
   * @param deadline when to stop waiting for calls that take a lock, as {@link System#nanoTime}
   */
  public void retire(String name, long deadline) {
    try {
      instances.trySample(name);
    } catch (RuntimeException e) {
      if (!isTaken(e) && recovery.test(name, e)) {
        return;
      }
    }
    LockingCalls calls = locking.get(name);
    Runnable end =
        calls == null
            ? instances.retire(name)
            : calls.between(() -> instances.retire(name), deadline);
    end.run();
  }

  @Override
  public Object get(String name, ObjectFactory<?> factory) {
    // A proxy asks for its target before it looks at its advice, so its first call is seen too.
    if (!withWatchedCalls.contains(name) && ScopedProxyUtils.isScopedTarget(name)) {
      watchCalls(name);
    }
    if (instances.samples.isCreating(name)) {
      return notingReads(name, factory);
    }
    Object inUse = instances.history.inTransaction(name);
    if (inUse != null) {
      return inUse;
    }
    instances.nullBeans.dropIf(name, isOutdated);
    ObjectFactory<?> watched = () -> notingReads(name, () -> instances.create(name, factory));
    for (int attempt = 1; ; attempt++) {
      try {
        Object bean = scope.get(name, watched);
        if (attempt > 1) {
          instances.forgetError(name);
        }
        return bean;
      } catch (RuntimeException e) {
        boolean mayBeHeld = attempt == 1 && isTaken(e);
        boolean isFreed = (mayBeHeld || attempt > 1) && instances.replaced.destroyNow(name);
        if (attempt == MOST_ATTEMPTS || !(mayBeHeld || isFreed || recovery.test(name, e))) {
          throw e;
        }
      }
    }
  }

  @Override
  public @Nullable Object remove(String name) {
    return scope.remove(name);
  }

  @Override
  public void registerDestructionCallback(String name, Runnable callback) {
    instances.register(name, callback);
  }

  @Override
  public @Nullable Object resolveContextualObject(String key) {
    return scope.resolveContextualObject(key);
  }

  @Override
  public @Nullable String getConversationId() {
    return scope.getConversationId();
  }

  private Object notingReads(String name, ObjectFactory<?> creation) {
    KeyReads outer = readsOf(name).enter();
    try {
      return creation.getObject();
    } finally {
      KeyReads.leave(outer);
    }
  }

  private KeyReads readsOf(String name) {
    return reads.computeIfAbsent(name, any -> new KeyReads());
  }

  /** Returns whether a new instance has failed for something that the old one may still hold. */
  private static boolean isTaken(RuntimeException failure) {
    Throwable cause = NestedExceptionUtils.getMostSpecificCause(failure);
    return cause instanceof BindException || cause instanceof OverlappingFileLockException;
  }
}
