package io.gossip.spring.settings;

import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import org.springframework.beans.factory.ObjectFactory;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.cloud.context.scope.GenericScope;

/**
 * The present instances of the refresh scope. Spring Cloud's way to destroy one holds up all new
 * calls until the longest running one has ended. Here new calls get a new instance at once.
 * Thread-safe.
 */
final class ScopedInstances {

  private record Creation(Thread thread, String name) {}

  final ScheduledJobs jobs;
  final ReplacedInstances replaced = new ReplacedInstances();

  private final GenericScope scope;
  private final ConfigurableListableBeanFactory factory;
  private final Map<String, OpenWork> work = new ConcurrentHashMap<>();
  private final Set<String> withoutDestruction = ConcurrentHashMap.newKeySet();
  private final Map<Creation, Runnable> registered = new ConcurrentHashMap<>();
  private final Map<Object, Runnable> destructions =
      Collections.synchronizedMap(new IdentityHashMap<>());

  ScopedInstances(GenericScope scope, ConfigurableListableBeanFactory factory) {
    this.scope = scope;
    this.jobs = new ScheduledJobs(factory);
    this.factory = factory;
  }

  OpenWork workOf(String name) {
    return work.computeIfAbsent(name, any -> new OpenWork());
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

  /** Creates an instance. */
  Object create(String name, ObjectFactory<?> creation) {
    Object bean = jobs.create(name, creation);
    Runnable destruction = registered.remove(new Creation(Thread.currentThread(), name));
    if (destruction != null) {
      destructions.put(bean, destruction);
      withoutDestruction.remove(name);
    } else {
      withoutDestruction.add(name);
    }
    return bean;
  }

  /**
   * Takes an instance out of the scope and ends its schedules. It is destroyed when its work has
   * ended.
   */
  void retire(String name) {
    BooleanSupplier jobsHaveEnded = jobs.cancel(name);
    forgetError(name);
    Object bean = scope.remove(name);
    OpenWork open = Objects.requireNonNullElseGet(work.remove(name), OpenWork::new);
    if (bean == null) {
      return;
    }
    jobs.remove(name, bean);
    if (destructions.containsKey(bean) || !withoutDestruction.contains(name)) {

      Runnable destruction =
          Objects.requireNonNullElse(
              destructions.remove(bean), () -> factory.destroyBean(name, bean));
      replaced.add(name, () -> jobsHaveEnded.getAsBoolean() && open.hasEnded(bean), destruction);
    }
  }

  /** Clears the failure that the health indicator of the scope would show. */
  void forgetError(String name) {
    scope.getErrors().remove(name);
  }
}
