package io.gossip.spring.settings.live;

import io.gossip.spring.binding.reads.SideEffects;
import java.lang.invoke.VarHandle;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.security.Key;
import java.security.KeyPair;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.Timer;
import java.util.UUID;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.InitializingBean;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.context.Lifecycle;
import org.springframework.objenesis.SpringObjenesis;
import org.springframework.util.ObjectUtils;
import org.springframework.util.ReflectionUtils;
import org.springframework.util.function.SingletonSupplier;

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

  private static final List<Class<?>> GENERATED =
      List.of(String.class, Integer.class, UUID.class, byte[].class, char[].class, Key.class);

  private Object bean;
  private final Set<Method> methods = new LinkedHashSet<>();
  private final boolean hasDestroyMethod;
  private final boolean startsSomething;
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
    startsSomething =
        methods.stream().anyMatch(method -> SideEffects.inInitMethod(bean.getClass(), method));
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
        && !startsSomething
        && !isResource(bean)
        && Fields.of(bean.getClass()).stream()
            .noneMatch(field -> isResource(ReflectionUtils.getField(field, bean)));
  }

  /**
   * Derives the state again. The bean stays as it is if a method throws, or if it would lose
   * something.
   *
   * @return whether the bean has the new state
   */
  boolean repeat() {
    Map<Field, @Nullable Object> present = Fields.snapshot(bean);
    Map<Field, @Nullable Object> input = new HashMap<>(present);
    input.replaceAll(
        (field, value) ->
            after.containsKey(field) && Objects.equals(value, after.get(field))
                ? before.get(field)
                : value);
    Object copy = runOnCopy(input);
    List<Field> generated = generated(input, copy);
    if (!generated.isEmpty()) { // such as a secret that fills a gap in the configuration
      generated.forEach(field -> input.put(field, present.get(field)));
      copy = runOnCopy(input);
      if (!generated(input, copy).isEmpty()) {
        return false;
      }
    }
    if (losesCollected(copy)) {
      return false;
    }
    before = input;
    copyBack(copy, present);
    return true;
  }

  private Object runOnCopy(Map<Field, @Nullable Object> input) {
    Object copy = new SpringObjenesis().newInstance(bean.getClass());
    input.forEach((field, value) -> ReflectionUtils.setField(field, copy, Fields.copyOf(value)));
    try {
      for (Method method : methods) {
        ReflectionUtils.makeAccessible(method);
        ReflectionUtils.invokeMethod(method, copy);
      }
    } finally { // undoes "INSTANCE = this"
      Fields.staticOf(bean.getClass())
          .filter(field -> ReflectionUtils.getField(field, null) == copy)
          .forEach(field -> ReflectionUtils.setField(field, null, bean));
    }
    return copy;
  }

  /** Returns the changed fields to which a second run with the same input gives another value. */
  private List<Field> generated(Map<Field, @Nullable Object> input, Object copy) {
    Supplier<Object> second = SingletonSupplier.of(() -> runOnCopy(input));
    return input.keySet().stream()
        .filter(field -> differs(field, copy, bean) && differs(field, copy, second.get()))
        .toList();
  }

  /** Only ids and secrets count: a time may change, and most other objects cannot be compared. */
  private static boolean differs(Field field, Object one, Object other) {
    Object value = ReflectionUtils.getField(field, one);
    Object otherValue = ReflectionUtils.getField(field, other);
    if (value instanceof KeyPair pair && otherValue instanceof KeyPair otherPair) {
      return !pair.getPublic().equals(otherPair.getPublic());
    }
    return GENERATED.stream().anyMatch(type -> type.isInstance(value))
        && !Objects.deepEquals(value, otherValue);
  }

  /** Returns whether the copy begins again with something that the application has filled. */
  private boolean losesCollected(Object copy) {
    return after.keySet().stream()
        .anyMatch(
            field ->
                isBlank(ReflectionUtils.getField(field, copy))
                    && !isBlank(ReflectionUtils.getField(field, bean))
                    && (isCounter(after.get(field)) || isBlank(after.get(field))));
  }

  private static boolean isBlank(@Nullable Object value) {
    return value instanceof Number number
        ? isCounter(number) && number.longValue() == 0
        : (value instanceof Map || value instanceof Collection) && ObjectUtils.isEmpty(value);
  }

  private static boolean isCounter(@Nullable Object value) {
    return value instanceof AtomicInteger
        || value instanceof AtomicLong
        || value instanceof LongAdder;
  }

  private void copyBack(Object copy, Map<Field, @Nullable Object> present) {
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
