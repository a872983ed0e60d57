package io.gossip.spring.settings;

import java.time.Duration;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.cloud.context.scope.GenericScope;
import org.springframework.scheduling.annotation.ScheduledAnnotationBeanPostProcessor;

/**
 * The present instances of the refresh scope. Spring Cloud's way to destroy one holds up all new
 * calls until the longest running one has ended. Here new calls get a new instance at once.
 * Thread-safe.
 */
final class ScopedInstances {

  /** So that an instance usually ends before the next one opens the same resources. */
  private static final Duration SHORT_CALL = Duration.ofMillis(500);

  private record Creation(Thread thread, String name) {}

  private final GenericScope scope;
  private final ConfigurableListableBeanFactory factory;
  private final Map<String, RunningCalls> calls = new ConcurrentHashMap<>();
  private final Map<Creation, Runnable> registered = new ConcurrentHashMap<>();
  private final Map<Object, Runnable> destructions =
      Collections.synchronizedMap(new IdentityHashMap<>());

  ScopedInstances(GenericScope scope, ConfigurableListableBeanFactory factory) {
    this.scope = scope;
    this.factory = factory;
  }

  RunningCalls callsOf(String name) {
    return calls.computeIfAbsent(name, any -> new RunningCalls());
  }

  /** Notes how to destroy the instance that this thread is creating. */
  void register(String name, Runnable destruction) {
    registered.put(new Creation(Thread.currentThread(), name), destruction);
    scope.registerDestructionCallback(
        name,
        () -> {
          destructions.values().remove(destruction);
          destruction.run();
        });
  }

  /** Notes and returns the instance that this thread has created. */
  Object created(String name, Object bean) {
    Runnable destruction = registered.remove(new Creation(Thread.currentThread(), name));
    if (destruction != null) {
      destructions.put(bean, destruction);
    }
    return bean;
  }

  /**
   * Takes an instance out of the scope and ends its schedules. It is destroyed after its last call.
   */
  void retire(String name) {
    scope.getErrors().remove(name);
    Object bean = scope.remove(name);
    if (bean != null) {
      factory
          .getBeansOfType(ScheduledAnnotationBeanPostProcessor.class, false, false)
          .values()
          .forEach(scheduler -> scheduler.postProcessBeforeDestruction(bean, name));
      Runnable destruction =
          Objects.requireNonNullElse(
              destructions.remove(bean), () -> factory.destroyBean(name, bean));
      Objects.requireNonNullElseGet(calls.remove(name), RunningCalls::new)
          .afterLast(SHORT_CALL, destruction);
    }
  }
}
