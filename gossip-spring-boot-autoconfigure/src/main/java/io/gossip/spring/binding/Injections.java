package io.gossip.spring.binding;

import java.lang.annotation.Annotation;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Executable;
import java.lang.reflect.Method;
import java.lang.reflect.Parameter;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.context.annotation.Bean;
import org.springframework.core.MethodParameter;
import org.springframework.core.convert.TypeDescriptor;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.util.Assert;
import org.springframework.util.ReflectionUtils;

/** Collects the placeholders in the annotations of a class. */
final class Injections {

  /** Spring resolves these when it creates an object. */
  final List<Injection> atCreation = new ArrayList<>();

  /** Spring resolves these for each request, so no bean keeps their values. */
  final List<Injection> inRequests = new ArrayList<>();

  private final ConfigurableListableBeanFactory factory;

  Injections(ConfigurableListableBeanFactory factory) {
    this.factory = factory;
  }

  void inspectClass(Class<?> type) {
    Arrays.stream(type.getDeclaredConstructors()).forEach(this::inspect);
    ReflectionUtils.doWithFields(type, field -> add(field, () -> new TypeDescriptor(field)));
    ReflectionUtils.doWithMethods(
        type,
        this::inspectMethod,
        method ->
            method.getDeclaredAnnotations().length > 0 && !method.isAnnotationPresent(Bean.class));
  }

  private void inspectMethod(Method method) {
    inspect(method);
    Stream.of(method.getParameters()).flatMap(Injection::ofRequestDefault).forEach(inRequests::add);
    if (method.getParameterCount() == 1) {
      add(method, () -> new TypeDescriptor(new MethodParameter(method, 0)));
    }
    for (Scheduled task : method.getAnnotationsByType(Scheduled.class)) {
      atCreation.addAll(Injection.of(task));
    }
    for (Annotation annotation : method.getDeclaredAnnotations()) {
      if (annotation.annotationType().getSimpleName().endsWith("Listener")) {
        atCreation.addAll(Injection.ofListener(annotation));
      }
    }
  }

  void inspect(Executable creator) {
    for (Parameter parameter : creator.getParameters()) {
      add(parameter, () -> new TypeDescriptor(MethodParameter.forParameter(parameter)));
    }
  }

  private void add(AnnotatedElement element, Supplier<TypeDescriptor> type) {
    Value value = element.getAnnotation(Value.class);
    if (value != null) {
      TypeDescriptor target = type.get();
      boolean expectsNull = value.value().endsWith(":}") || value.value().endsWith(":#{null}}");
      atCreation.add(
          new Injection(
              value.value(),
              "a value of type " + target.getType().getSimpleName(),
              text ->
                  Assert.isTrue(
                      factory.getTypeConverter().convertIfNecessary(text, target.getType(), target)
                              != null
                          || expectsNull,
                      "it is empty")));
    }
  }
}
