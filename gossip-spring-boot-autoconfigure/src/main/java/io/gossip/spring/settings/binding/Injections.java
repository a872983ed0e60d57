package io.gossip.spring.settings.binding;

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
import org.springframework.beans.DirectFieldAccessor;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.context.annotation.Bean;
import org.springframework.context.support.PropertySourcesPlaceholderConfigurer;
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
              withUsualPrefix(value.value()),
              "a value of type " + target.getType().getSimpleName(),
              text ->
                  Assert.isTrue(
                      factory.getTypeConverter().convertIfNecessary(text, target.getType(), target)
                              != null
                          || expectsNull,
                      "it is empty")));
    }
  }

  /** Rewrites the placeholders of a configurer with its own prefix, as in {@code %{shop.limit}}. */
  private String withUsualPrefix(String text) {
    String usual = text;
    for (PropertySourcesPlaceholderConfigurer each :
        factory.getBeansOfType(PropertySourcesPlaceholderConfigurer.class, false, false).values()) {
      if (new DirectFieldAccessor(each).getPropertyValue("placeholderPrefix")
              instanceof String prefix
          && prefix.length() > 1
          && prefix.endsWith("{")) {
        usual = usual.replace(prefix, "${");
      }
    }
    return usual;
  }
}
