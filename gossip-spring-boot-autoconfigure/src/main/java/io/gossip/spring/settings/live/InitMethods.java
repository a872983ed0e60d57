package io.gossip.spring.settings.live;

import java.lang.invoke.VarHandle;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.Timer;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.InitializingBean;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.context.Lifecycle;
import org.springframework.objenesis.SpringObjenesis;
import org.springframework.util.ReflectionUtils;

/**
 * The init methods of a bean, and the fields that they have derived. They are repeated on a copy of
 * the bean, so that no reader sees their work half done.
 */
final class InitMethods {
  private static final List<Class<?>> RESOURCES =
      List.of(
          AutoCloseable.class,
          DisposableBean.class,
          Lifecycle.class,
          Executor.class,
          Future.class,
          Thread.class,
          Timer.class);

  private Object bean;
  private final Set<Method> methods = new LinkedHashSet<>();
  private final boolean hasDestroyMethod;
  private Map<Field, @Nullable Object> before = new HashMap<>();
  private Map<Field, @Nullable Object> after = new HashMap<>();

  /** Notes the state of a bean whose init methods are about to run. */
  InitMethods(Object bean, BeanDefinition definition) {
    this.bean = bean;
    methods.addAll(annotated("PostConstruct"));
    Stream.of(
            bean instanceof InitializingBean ? "afterPropertiesSet" : null,
            definition.getInitMethodName())
        .filter(Objects::nonNull)
        .map(name -> ReflectionUtils.findMethod(bean.getClass(), name))
        .filter(Objects::nonNull)
        .forEach(methods::add);
    String destroy = definition.getDestroyMethodName();
    hasDestroyMethod =
        exist()
            && (!annotated("PreDestroy").isEmpty()
                || Stream.of(String.valueOf(destroy), "close", "shutdown")
                    .anyMatch(name -> ReflectionUtils.findMethod(bean.getClass(), name) != null));
    if (canBeRepeated()) {
      before = Fields.snapshot(bean);
    }
  }

  /** Notes the state after Spring has called them. */
  void haveRun() {
    if (canBeRepeated()) {
      after = Fields.snapshot(bean);
    }
  }

  void moveTo(Object replacement) {
    bean = replacement;
  }

  boolean exist() {
    return !methods.isEmpty();
  }

  /** Returns whether there are some, and nothing shows that they open or start something. */
  boolean canBeRepeated() {
    return exist()
        && !hasDestroyMethod
        && !isResource(bean)
        && Fields.of(bean.getClass()).stream()
            .noneMatch(field -> isResource(ReflectionUtils.getField(field, bean)));
  }

  /** Derives the state again. If a method throws, the bean stays as it is. */
  void repeat() {
    Map<Field, @Nullable Object> present = Fields.snapshot(bean);
    Object copy = new SpringObjenesis().newInstance(bean.getClass());
    present.forEach(
        (field, value) -> {
          boolean isUnchanged = after.containsKey(field) && Objects.equals(value, after.get(field));
          ReflectionUtils.setField(
              field, copy, Fields.copyOf(isUnchanged ? before.get(field) : value));
        });
    Map<Field, @Nullable Object> input = Fields.snapshot(copy);
    for (Method method : methods) {
      ReflectionUtils.makeAccessible(method);
      ReflectionUtils.invokeMethod(method, copy);
    }
    before = input;
    after = Fields.snapshot(copy);
    VarHandle.releaseFence(); // the fields need not be volatile
    after.forEach(
        (field, value) -> {
          if (!Objects.equals(value, present.get(field))) {
            ReflectionUtils.setField(field, bean, ReflectionUtils.getField(field, copy));
          }
        });
  }

  /** Those of superclasses come first. */
  private List<Method> annotated(String annotation) {
    List<Method> found = new ArrayList<>();
    ReflectionUtils.doWithMethods(
        bean.getClass(),
        method -> found.add(0, method),
        method ->
            Arrays.stream(method.getDeclaredAnnotations())
                .anyMatch(
                    each ->
                        each.annotationType()
                            .getName()
                            .equals("jakarta.annotation." + annotation)));
    return found;
  }

  private static boolean isResource(@Nullable Object value) {
    return RESOURCES.stream().anyMatch(type -> type.isInstance(value));
  }
}
