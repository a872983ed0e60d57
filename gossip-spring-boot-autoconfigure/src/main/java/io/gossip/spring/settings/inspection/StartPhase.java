package io.gossip.spring.settings.inspection;

import io.gossip.spring.settings.binding.ServletBeans;
import java.lang.reflect.Method;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.springframework.beans.factory.config.AbstractFactoryBean;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.boot.context.event.ApplicationStartedEvent;
import org.springframework.context.Lifecycle;
import org.springframework.context.event.ContextRefreshedEvent;
import org.springframework.context.event.EventListener;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/** The two parts of a start, with the methods of a bean that Spring calls once in each. */
enum StartPhase {
  /** Beans are created and asked for their configuration, with the values of the file. */
  CREATION(
      "InitializingBean|SmartInitializingSingleton|FactoryBean|ServletContextInitializer|(?!Scheduling)\\w*Configurer|\\w*Customizer"),
  /** Beans begin their work, with the values of the cluster. */
  LAUNCH("ApplicationRunner|CommandLineRunner|SchedulingConfigurer");

  private static final Set<Class<?>> START_EVENTS =
      Set.of(
          ContextRefreshedEvent.class, ApplicationStartedEvent.class, ApplicationReadyEvent.class);

  private final Pattern interfaces;

  StartPhase(String interfaces) {
    this.interfaces = Pattern.compile("org\\.springframework\\..*\\.(" + interfaces + ")");
  }

  /** Returns the names of the methods. */
  Set<String> methodsOf(Class<?> type) {
    Set<String> names = new HashSet<>();
    for (Class<?> each : ClassUtils.getAllInterfacesForClassAsSet(type)) {
      Stream.of(each.getMethods())
          .filter(method -> interfaces.matcher(method.getDeclaringClass().getName()).matches())
          .forEach(method -> names.add(method.getName()));
    }
    if (this == LAUNCH) {
      ReflectionUtils.doWithMethods(
          type, method -> names.add(method.getName()), StartPhase::listensOnlyToStart);
      if (Lifecycle.class.isAssignableFrom(type)) {
        names.add("start");
      }
    } else if (AbstractFactoryBean.class.isAssignableFrom(type)) {
      names.add("createInstance");
    } else if (ServletBeans.isServletOrFilter(type)) {
      names.addAll(List.of("init", "initFilterBean"));
    }
    return names;
  }

  private static boolean listensOnlyToStart(Method method) {
    EventListener listener =
        AnnotatedElementUtils.findMergedAnnotation(method, EventListener.class);
    Class<?>[] events =
        listener == null || listener.classes().length == 0
            ? method.getParameterTypes()
            : listener.classes();
    return events.length > 0 && START_EVENTS.containsAll(List.of(events));
  }
}
