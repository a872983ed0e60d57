package io.gossip.spring.settings;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiPredicate;
import org.aopalliance.intercept.MethodInterceptor;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.framework.Advised;
import org.springframework.beans.factory.ObjectFactory;
import org.springframework.beans.factory.config.Scope;

/**
 * The refresh scope, with a note of the properties that each of its beans has read. Thread-safe.
 */
final class WatchedScope implements Scope {
  /** The beans that have been built. */
  final Map<String, KeyReads> reads = new ConcurrentHashMap<>();

  private final Scope scope;
  private final ScopedInstances instances;
  private final BiPredicate<String, RuntimeException> recovery;

  /**
   * Wraps a scope.
   *
   * @param recovery is told when a bean cannot be built, and returns whether to try once more
   */
  WatchedScope(
      Scope scope, ScopedInstances instances, BiPredicate<String, RuntimeException> recovery) {
    this.scope = scope;
    this.instances = instances;
    this.recovery = recovery;
  }

  /** Counts the calls of a bean, and notes what it reads in them, because it may keep that. */
  void watchCalls(String name, Advised proxy) {
    proxy.addAdvice(
        0,
        (MethodInterceptor)
            call -> {
              KeyReads outer = readsOf(name).enter();
              RunningCalls calls = instances.callsOf(name);
              calls.begin();
              try {
                return call.proceed();
              } finally {
                calls.end();
                KeyReads.leave(outer);
              }
            });
  }

  @Override
  public Object get(String name, ObjectFactory<?> factory) {
    ObjectFactory<?> watched =
        () -> {
          KeyReads outer = readsOf(name).enter();
          try {
            return instances.created(name, factory.getObject());
          } finally {
            KeyReads.leave(outer);
          }
        };
    try {
      return scope.get(name, watched);
    } catch (RuntimeException e) {
      if (!recovery.test(name, e)) {
        throw e;
      }
      return scope.get(name, watched);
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

  private KeyReads readsOf(String name) {
    return reads.computeIfAbsent(name, any -> new KeyReads());
  }
}
