package io.gossip.spring.settings.live;

import io.gossip.spring.settings.binding.Inspection;
import io.gossip.spring.settings.live.BeanState.Slot;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.security.Key;
import java.security.KeyPair;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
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
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.InitializingBean;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.context.Lifecycle;
import org.springframework.util.ObjectUtils;
import org.springframework.util.ReflectionUtils;
import org.springframework.util.function.SingletonSupplier;

/**
 * The init methods of a bean, and the fields that they have derived. A change is made on a copy of
 * the bean, and they are repeated there, so that no reader sees a value before they have completed
 * it.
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
  private final Parts parts;
  private final Set<Method> methods = new LinkedHashSet<>();
  private final boolean hasDestroyMethod;
  private final boolean startsSomething;
  private BeanState before;
  private BeanState after;

  /** Notes the state of a bean whose init methods are about to run. */
  InitMethods(
      Object bean, BeanDefinition definition, List<Object> otherBeans, Inspection inspection) {
    this.parts = new Parts(bean.getClass(), otherBeans);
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
        methods.stream().anyMatch(method -> inspection.isUnsafeToRepeat(bean.getClass(), method));
    after = new BeanState(bean, parts);
    before = canBeRepeated() ? BeanState.of(bean, parts) : after;
  }

  /** Notes the state after Spring has called them. */
  void haveRun() {
    if (canBeRepeated()) {
      after = BeanState.of(bean, parts);
    }
  }

  void moveTo(Object replacement) {
    bean = replacement;
    before = before.movedTo(replacement);
    after = after.movedTo(replacement);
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

  /** Returns whether a new value for a property of the bean itself would need them. */
  boolean areNeededFor(BeanProperty property) {
    Field field = property.field();
    return field != null
        && methods.stream()
            .anyMatch(method ->
                property.inspection().needsInit(bean.getClass(), method, field, property.setter()));
  }

  /**
   * Makes a change, and derives the state again. The bean stays as it is if a method throws, or if
   * it would lose something.
   *
   * @param change gets a copy of the bean on which the methods have not run
   * @return whether the bean has the new state
   */
  boolean repeatAfter(Consumer<Object> change) {
    BeanState present = BeanState.of(bean, parts);
    BeanState input = new BeanCopy(withoutDerived(present), change).result;
    BeanCopy copy = runOnCopy(input);
    List<Slot> generated = generated(present, input, copy.result);
    if (!generated.isEmpty()) { // such as a secret that fills a gap in the configuration
      generated.forEach(slot -> input.values.put(slot, present.values.get(slot)));
      copy = runOnCopy(input);
      if (!generated(present, input, copy.result).isEmpty()) {
        return false;
      }
    }
    if (losesCollected(present, copy.result)) {
      return false;
    }
    copy.copyBack(present);
    before = input;
    after = copy.result;
    return true;
  }

  /** Undoes the last run, but for fields that the application has changed since. */
  private BeanState withoutDerived(BeanState present) {
    BeanState undone = new BeanState(bean, parts);
    undone.values.putAll(before.values);
    present.values.forEach((slot, value) -> {
      if (!before.values.containsKey(slot) || !after.has(slot, value)) {
        undone.values.put(slot, value);
      }
    });
    return undone;
  }

  private BeanCopy runOnCopy(BeanState input) {
    return new BeanCopy(
        input,
        copy -> {
          for (Method method : methods) {
            ReflectionUtils.makeAccessible(method);
            ReflectionUtils.invokeMethod(method, copy);
          }
        });
  }

  /** Returns the changed fields to which a second run with the same input gives another value. */
  private List<Slot> generated(BeanState present, BeanState input, BeanState result) {
    Supplier<BeanState> second = SingletonSupplier.of(() -> runOnCopy(input).result);
    return input.values.keySet().stream()
        .filter(present.values::containsKey)
        .filter(slot ->
            differs(slot, result, present)
                && differs(slot, result, input)
                && differs(slot, result, second.get()))
        .toList();
  }

  /** Only ids and secrets count: a time may change, and most other objects cannot be compared. */
  private static boolean differs(Slot slot, BeanState one, BeanState other) {
    Object value = one.values.get(slot);
    Object otherValue = other.values.get(slot);
    if (value instanceof KeyPair pair && otherValue instanceof KeyPair otherPair) {
      return !pair.getPublic().equals(otherPair.getPublic());
    }
    return GENERATED.stream().anyMatch(type -> type.isInstance(value))
        && !Objects.deepEquals(value, otherValue);
  }

  /** Returns whether the copy begins again with something that the application has filled. */
  private boolean losesCollected(BeanState present, BeanState result) {
    return after.values.keySet().stream()
        .anyMatch(slot ->
            isBlank(result.values.get(slot))
                && !isBlank(present.values.get(slot))
                && (isCounter(after.values.get(slot)) || isBlank(after.values.get(slot))));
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

  /** Those of superclasses come first. */
  private List<Method> annotated(String annotation) {
    List<Method> found = new ArrayList<>();
    ReflectionUtils.doWithMethods(
        bean.getClass(),
        method -> found.add(0, method),
        method ->
            Arrays.stream(method.getDeclaredAnnotations())
                .anyMatch(each ->
                    each.annotationType().getName().equals("jakarta.annotation." + annotation)));
    return found;
  }

  private static boolean isResource(@Nullable Object value) {
    return RESOURCES.stream().anyMatch(type -> type.isInstance(value));
  }
}
