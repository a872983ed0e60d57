package io.gossip.spring.settings.scope;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.springframework.beans.factory.ObjectFactory;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.scheduling.annotation.ScheduledAnnotationBeanPostProcessor;
import org.springframework.scheduling.config.ScheduledTask;
import org.springframework.scheduling.config.TaskExecutionOutcome;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/** The {@code @Scheduled} methods of the beans in the refresh scope. Thread-safe. */
public final class ScheduledJobs {

  private final ConfigurableListableBeanFactory factory;
  private final Map<String, List<ScheduledTask>> byBean = new ConcurrentHashMap<>();

  ScheduledJobs(ConfigurableListableBeanFactory factory) {
    this.factory = factory;
  }

  /** Creates a bean, and notes the tasks that Spring has scheduled for it. */
  Object create(String name, ObjectFactory<?> creation) {
    List<ScheduledTask> before = all().toList();
    Object bean = creation.getObject();

    byBean.put(name, all().filter(task -> !before.contains(task) && isOf(bean, task)).toList());
    return bean;
  }

  boolean has(String name) {
    return of(name).findAny().isPresent();
  }

  /** Returns whether a job of this bean runs. Such a job is not started again. */
  public boolean finishRunning(String name) {
    List<ScheduledTask> running = of(name).filter(ScheduledJobs::isRunning).toList();
    running.forEach(task -> task.cancel(false));
    return !running.isEmpty();
  }

  /** Returns whether a job that is not started again still runs. */
  public boolean isFinishing(String name) {
    return of(name).anyMatch(task -> isRunning(task) && task.nextExecution() == null);
  }

  /** Ends the schedules of a bean. The result tells whether the last job has ended. */
  BooleanSupplier cancel(String name) {
    List<ScheduledTask> tasks = of(name).toList();
    tasks.forEach(task -> task.cancel(false));
    return () -> tasks.stream().noneMatch(ScheduledJobs::isRunning);
  }

  /** Lets Spring forget the tasks of a replaced instance, which may be a proxy. */
  void remove(String name, Object bean) {
    schedulers().forEach(scheduler -> scheduler.postProcessBeforeDestruction(bean, name));
  }

  /** Other beans may be created at the same time, and a task shows only the name of its method. */
  private static boolean isOf(Object bean, ScheduledTask task) {
    return Stream.of(ReflectionUtils.getAllDeclaredMethods(bean.getClass()))
        .map(ClassUtils::getQualifiedMethodName)
        .anyMatch(task.toString()::equals);
  }

  private static boolean isRunning(ScheduledTask task) {
    return task.getTask().getLastExecutionOutcome().status() == TaskExecutionOutcome.Status.STARTED;
  }

  private Stream<ScheduledTask> of(String name) {
    return byBean.getOrDefault(name, List.of()).stream();
  }

  private Stream<ScheduledTask> all() {
    return schedulers().flatMap(each -> each.getScheduledTasks().stream());
  }

  private Stream<ScheduledAnnotationBeanPostProcessor> schedulers() {
    return factory
        .getBeansOfType(ScheduledAnnotationBeanPostProcessor.class, false, false)
        .values()
        .stream();
  }
}
