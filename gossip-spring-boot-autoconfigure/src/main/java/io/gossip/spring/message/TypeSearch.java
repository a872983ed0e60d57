package io.gossip.spring.message;

import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfigurationPackages;
import org.springframework.context.ApplicationListener;
import org.springframework.context.PayloadApplicationEvent;
import org.springframework.context.annotation.ClassPathScanningCandidateComponentProvider;
import org.springframework.context.event.EventListener;
import org.springframework.core.ResolvableType;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.core.io.DefaultResourceLoader;
import org.springframework.core.type.filter.AnnotationTypeFilter;
import org.springframework.util.ClassUtils;

/**
 * The search for the message types of one context: those that its listeners name, and those in its
 * packages.
 */
final class TypeSearch {

  private final @Nullable ClassLoader loader;
  private final Set<Class<?>> listenedTo = new LinkedHashSet<>();
  private final Set<String> packages = new LinkedHashSet<>();
  private final Set<Class<?>> interfaces = new LinkedHashSet<>();
  private boolean hasMissedListener;

  TypeSearch(ConfigurableListableBeanFactory beans) {
    this.loader = beans.getBeanClassLoader();
    if (beans.containsLocalBean(AutoConfigurationPackages.class.getName())) {
      packages.addAll(AutoConfigurationPackages.get(beans));
    }
    for (String name : beans.getBeanNamesForType(ApplicationListener.class, true, false)) {
      addListener(ResolvableType.forClass(beans.getType(name, false)));
      if (beans.containsBeanDefinition(name)) { // only the definition has the type of a lambda
        addListener(beans.getMergedBeanDefinition(name).getResolvableType());
      }
    }
  }

  void addListener(ResolvableType listener) {
    addEvent(listener.as(ApplicationListener.class).getGeneric());
  }

  void addListener(Method method) {
    EventListener annotation =
        AnnotatedElementUtils.findMergedAnnotation(method, EventListener.class);
    if (annotation == null) {
      return;
    }
    Arrays.stream(annotation.classes()).forEach(this::add);
    if (method.getParameterCount() == 1) {
      addEvent(ResolvableType.forMethodParameter(method, 0));
    }
  }

  Set<Class<?>> listenedTo() {
    return listenedTo;
  }

  /** Returns whether a listener names a message, or {@link MessagesMissedEvent}. */
  boolean hasListener() {
    return hasMissedListener || !listenedTo.isEmpty();
  }

  /**
   * Returns the interfaces of listeners that are not sealed, so that a message could implement
   * them.
   */
  Set<Class<?>> interfaces() {
    return interfaces;
  }

  boolean hasPackages() {
    return !packages.isEmpty();
  }

  /**
   * Returns the annotated types in the packages. This reads all their class files. A type that is
   * declared inside a method is left out: only that method can use it, so it must not fail a start.
   */
  Set<Class<?>> scan() {
    var scanner = new ClassPathScanningCandidateComponentProvider(false);
    scanner.setResourceLoader(new DefaultResourceLoader(loader));
    scanner.addIncludeFilter(new AnnotationTypeFilter(ClusterMessage.class, false));
    Set<Class<?>> found = new LinkedHashSet<>();
    for (String name : packages) {
      for (BeanDefinition each : scanner.findCandidateComponents(name)) {
        Class<?> type =
            ClassUtils.resolveClassName(Objects.requireNonNull(each.getBeanClassName()), loader);
        if (!type.isLocalClass()) {
          found.add(type);
        }
      }
    }
    return found;
  }

  private void addEvent(ResolvableType event) {
    boolean isWrapped = PayloadApplicationEvent.class.isAssignableFrom(event.toClass());
    add((isWrapped ? event.as(PayloadApplicationEvent.class).getGeneric() : event).toClass());
  }

  private void add(Class<?> type) {
    hasMissedListener |= type == MessagesMissedEvent.class;
    if (type.isAnnotationPresent(ClusterMessage.class)) {
      listenedTo.add(type);
    } else if (type.isSealed()) {
      Arrays.stream(type.getPermittedSubclasses()).forEach(this::add);
    } else if (type.isInterface()) {
      interfaces.add(type);
      if (mayHaveMessages(type.getPackageName())) {
        packages.add(type.getPackageName());
      }
    }
  }

  private static boolean mayHaveMessages(String name) {
    return !name.isEmpty() && !name.startsWith("java.") && !name.startsWith("org.springframework.");
  }
}
