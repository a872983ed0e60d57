package io.gossip.spring.settings.scope;

import io.gossip.membership.OneLine;
import io.gossip.spring.settings.live.ConnectionTrial;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.ObjectFactory;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.cloud.context.scope.GenericScope;
import org.springframework.context.Lifecycle;

/**
 * The present instances of the refresh scope. Spring Cloud's way to destroy one holds up all new
 * calls until the longest running one has ended. Here new calls get a new instance at once.
 * Thread-safe.
 */
public final class ScopedInstances {

  private static final Logger log = LoggerFactory.getLogger(ScopedInstances.class);

  private final ScheduledJobs jobs;
  final ServletCalls servlets = new ServletCalls();
  final InstanceHistory history = new InstanceHistory();
  final ReplacedInstances replaced = new ReplacedInstances();
  final SampleInstances samples;
  final NullBeans nullBeans;

  /** Retired instances that need no destruction, until they have a successor. */
  private final Map<String, Object> spares = new ConcurrentHashMap<>();

  private final GenericScope scope;
  private final Predicate<String> hasUntriedValue;
  private final Set<String> toStart = ConcurrentHashMap.newKeySet();
  private final ConfigurableListableBeanFactory factory;
  private final Map<String, OpenWork> work = new ConcurrentHashMap<>();
  private final Set<String> withoutDestruction = ConcurrentHashMap.newKeySet();
  private final Map<Creation, Runnable> registered = new ConcurrentHashMap<>();

  private final Map<Object, Runnable> destructions =
      Collections.synchronizedMap(new IdentityHashMap<>());

  public ScopedInstances(
      GenericScope scope,
      ConfigurableListableBeanFactory factory,
      Predicate<String> hasUntriedValue) {
    this.hasUntriedValue = hasUntriedValue;
    this.scope = scope;
    this.jobs = new ScheduledJobs(factory);
    this.factory = factory;
    this.samples = new SampleInstances(factory);
    this.nullBeans = new NullBeans(scope);
  }

  /** Returns the scheduled jobs of the instances. */
  public ScheduledJobs jobs() {
    return jobs;
  }

  /** Destroys the replaced instances that still wait. */
  public void close() {
    replaced.close();
  }

  boolean isWithoutDestruction(String name) {
    return withoutDestruction.contains(name);
  }

  OpenWork workOf(String name) {
    return work.computeIfAbsent(name, any -> new OpenWork());
  }

  /** Notes how to destroy the instance that this thread is creating. */
  void register(String name, Runnable destruction) {
    if (samples.isCreating(name)) {
      samples.register(name, destruction);
      return;
    }
    registered.put(Creation.inThisThread(name), destruction);
    scope.registerDestructionCallback(
        name,
        () -> {
          destructions.values().remove(destruction);
          destruction.run();
        });
  }

  /** Throws if a bean is a data source that gets no connection with the new values. */
  void trySample(String name) {
    if (ConnectionTrial.appliesTo(history.newest(name)) && hasUntriedValue.test(name)) {
      samples.build(name);
    }
  }

  /**
   * Creates an instance. If that fails with the last good values too, the one before goes on where
   * it can.
   */
  Object create(String name, ObjectFactory<?> creation) {
    nullBeans.forget(name);
    boolean isTrial = hasUntriedValue.test(name);
    Object bean;
    try {
      bean = build(name, creation, isTrial);
    } catch (RuntimeException e) {
      bean = isTrial ? null : spares.get(name);
      if (bean == null) {
        throw e;
      }
      log.warn(
          "Bean {} cannot be built with its last good values either, so its old instance stays",
          name,
          OneLine.trace(e));
    }
    spares.remove(name);
    forgetError(name);
    nullBeans.addIfNull(name, bean);
    return bean;
  }

  /** The instance is started if the one before was running. */
  private Object build(String name, ObjectFactory<?> creation, boolean isTrial) {
    Object bean =
        Objects.requireNonNullElseGet(
            samples.takeSuccessor(name), () -> jobs.create(name, creation));
    Runnable destruction = registered.remove(Creation.inThisThread(name));
    try {
      if (isTrial) {
        ConnectionTrial.run(bean);
      }
      servlets.init(name, bean);
      if (toStart.contains(name) && bean instanceof Lifecycle service && !service.isRunning()) {
        service.start();
      }
    } catch (RuntimeException e) {
      if (destruction != null) {
        destruction.run();
      }
      throw e;
    }
    toStart.remove(name);
    history.add(name, bean);
    if (destruction != null) {
      destructions.put(bean, destruction);
      withoutDestruction.remove(name);
    } else {
      withoutDestruction.add(name);
    }
    return bean;
  }

  /**
   * Takes an instance out of the scope and ends its schedules. The result destroys it when its work
   * has ended, and may wait for that briefly.
   */
  Runnable retire(String name) {
    BooleanSupplier jobsHaveEnded = jobs.cancel(name);
    forgetError(name);
    if (isRunningService(history.newest(name))) {
      toStart.add(name);
    }
    Object present = history.newest(name);
    if (present != null
        && withoutDestruction.contains(name)
        && !toStart.contains(name)
        && !servlets.isInContainer(name)) {
      spares.put(name, present); // before a caller can miss it in the scope
    }
    nullBeans.forget(name);
    Object bean = scope.remove(name);
    OpenWork open = Objects.requireNonNullElseGet(work.remove(name), OpenWork::new);
    if (bean == null) {
      return () -> {};
    }
    jobs.remove(name, bean);
    Runnable destruction = destructionOf(name, bean);
    return destruction != null || isRunningService(bean) || servlets.isInContainer(name)
        ? replaced.add(
            name,
            () -> jobsHaveEnded.getAsBoolean() && open.hasEnded(bean),
            () -> end(name, bean, destruction))
        : () -> {};
  }

  /** Clears the failure that the health indicator of the scope would show. */
  void forgetError(String name) {
    scope.getErrors().remove(name);
  }

  /** An instance is unknown here if it was created before the scope was watched. */
  private @Nullable Runnable destructionOf(String name, Object bean) {
    Runnable known = destructions.remove(bean);
    return known != null || withoutDestruction.contains(name)
        ? known
        : () -> factory.destroyBean(name, bean);
  }

  /** A thread pool needs no start, and a stop would hold back its jobs. */
  private static boolean isRunningService(@Nullable Object bean) {
    return bean instanceof Lifecycle service && !(bean instanceof Executor) && service.isRunning();
  }

  private void end(String name, Object bean, @Nullable Runnable destruction) {
    try {
      if (isRunningService(bean)) {
        ((Lifecycle) bean).stop();
      }
      servlets.destroy(name, bean);
    } finally {
      if (destruction != null) {
        destruction.run();
      }
    }
  }
}
