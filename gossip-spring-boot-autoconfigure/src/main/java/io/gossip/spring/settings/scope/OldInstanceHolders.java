package io.gossip.spring.settings.scope;

import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.aop.scope.ScopedProxyUtils;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.util.ReflectionUtils;

/**
 * Finds the singletons that have a replaced instance in a field, instead of its proxy. {@code
 * getBeansOfType} returns both, and Spring keeps no record of that.
 */
public record OldInstanceHolders(
    ConfigurableListableBeanFactory factory, ScopedInstances instances) {

  /** A larger collection holds data, not beans. */
  private static final int MOST_ELEMENTS = 1000;

  /** Returns their names. */
  public List<String> of(String bean) {
    List<Object> former = instances.history.former(bean);
    if (former.isEmpty() || !ScopedProxyUtils.isScopedTarget(bean)) {
      return List.of();
    }
    Object proxy = factory.getBean(ScopedProxyUtils.getOriginalBeanName(bean));
    BeanDependencies origins = new BeanDependencies(factory);
    return Stream.of(factory.getBeanDefinitionNames())
        .filter(name -> factory.containsSingleton(name) && !origins.isOfFramework(name))
        .filter(
            name ->
                contentOfEachField(factory.getSingleton(name)).stream()
                    .anyMatch(
                        held ->
                            !has(held, proxy) && former.stream().anyMatch(old -> has(held, old))))
        .toList();
  }

  private static boolean has(List<?> held, Object instance) {
    return held.stream().anyMatch(each -> each == instance);
  }

  private static List<List<?>> contentOfEachField(@Nullable Object singleton) {
    if (singleton == null) {
      return List.of();
    }
    Object target =
        Objects.requireNonNullElse(AopProxyUtils.getSingletonTarget(singleton), singleton);
    try {
      List<List<?>> held = new ArrayList<>();
      held.add(elementsOf(target));
      ReflectionUtils.doWithFields(
          target.getClass(),
          field -> held.add(elementsOf(field.get(target))),
          Field::trySetAccessible);
      return held;
    } catch (LinkageError e) {
      return List.of(); // a field of a missing class
    }
  }

  /** Collections of libraries are left alone, because they may ask a server. */
  private static List<?> elementsOf(@Nullable Object value) {
    if (value == null) {
      return List.of();
    }
    if (!value.getClass().getName().startsWith("java.util.")) {
      return List.of(value);
    }
    try {
      Object values = value instanceof Map<?, ?> map ? map.values() : value;
      return values instanceof Collection<?> all && all.size() <= MOST_ELEMENTS
          ? Arrays.asList(all.toArray())
          : List.of();
    } catch (RuntimeException e) {
      return List.of(); // another thread is changing it
    }
  }
}
