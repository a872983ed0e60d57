package io.gossip.spring.settings;

import java.lang.reflect.Method;
import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.context.ApplicationEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.context.event.ApplicationEventMulticaster;
import org.springframework.context.event.SimpleApplicationEventMulticaster;
import org.springframework.core.ResolvableType;
import org.springframework.util.ReflectionUtils;

/**
 * Splits the delivery of an event by its listeners. Spring ends it at the first that throws, so one
 * wrong value would keep all settings from the others at a start.
 */
final class EachListener {

  // These methods are protected, and the multicaster belongs to the application.
  private static final @Nullable Method EXECUTOR = find("getTaskExecutor");
  private static final @Nullable Method LISTENERS =
      find("getApplicationListeners", ApplicationEvent.class, ResolvableType.class);
  private static final @Nullable Method INVOKE =
      find("invokeListener", ApplicationListener.class, ApplicationEvent.class);

  private EachListener() {}

  /**
   * Returns one call for each listener, or one for all if the application delivers events in its
   * own way.
   */
  static List<Runnable> calls(ApplicationEventMulticaster multicaster, ApplicationEvent event) {
    if (EXECUTOR != null
        && LISTENERS != null
        && INVOKE != null
        && multicaster.getClass() == SimpleApplicationEventMulticaster.class
        && ReflectionUtils.invokeMethod(EXECUTOR, multicaster) == null
        && ReflectionUtils.invokeMethod(
                LISTENERS, multicaster, event, ResolvableType.forInstance(event))
            instanceof Collection<?> listeners) {
      Method invoke = INVOKE;
      return listeners.stream()
          .<Runnable>map(
              each -> () -> ReflectionUtils.invokeMethod(invoke, multicaster, each, event))
          .toList();
    }
    return List.of(() -> multicaster.multicastEvent(event));
  }

  private static @Nullable Method find(String name, Class<?>... parameters) {
    Method method =
        ReflectionUtils.findMethod(SimpleApplicationEventMulticaster.class, name, parameters);
    return method != null && method.trySetAccessible() ? method : null;
  }
}
