package io.gossip.spring.settings.scope;

import io.gossip.spring.settings.binding.Origins;
import java.lang.reflect.Field;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Deque;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.aop.scope.ScopedProxyUtils;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.util.ReflectionUtils;

/**
 * Finds the singletons that keep a replaced instance. {@code getBeansOfType} returns it beside its
 * proxy, and Spring has no record of that.
 */
public record OldInstanceHolders(
    ConfigurableListableBeanFactory factory, ScopedInstances instances) {

  /** More objects than these are data, not beans. */
  private static final int MOST_ELEMENTS = 1000;

  /** Returns their names. */
  public List<String> of(String bean) {
    List<Object> former = instances.history.former(bean);
    if (former.isEmpty() || !ScopedProxyUtils.isScopedTarget(bean)) {
      return List.of();
    }
    Map<String, Object> singletons = new LinkedHashMap<>();
    BeanDependencies origins = new BeanDependencies(factory);
    Set<Object> seen = Collections.newSetFromMap(new IdentityHashMap<>());
    seen.add(instances); // they have those that wait for their end

    for (String name : factory.getBeanDefinitionNames()) {
      Object singleton = factory.containsSingleton(name) ? factory.getSingleton(name) : null;
      if (singleton != null && seen.add(singleton) && !origins.isOfFramework(name)) {
        singletons.put(
            name,
            Objects.requireNonNullElse(AopProxyUtils.getSingletonTarget(singleton), singleton));
      }
    }
    singletons.values().removeIf(singleton -> !keeps(singleton, former, seen));
    return List.copyOf(singletons.keySet());
  }

  /** Looks into collections and into the objects of the singleton's project, the nearest first. */
  @SuppressWarnings("ReferenceEquality") // the new instance may be equal to the old one
  private static boolean keeps(Object singleton, List<Object> former, Set<Object> seen) {
    String project = singleton.getClass().getName();
    Deque<Object> open = new ArrayDeque<>(List.of(singleton));
    for (int looked = 0; looked < MOST_ELEMENTS && !open.isEmpty(); looked++) {
      for (Object held : contentOf(open.remove(), project)) {
        if (former.stream().anyMatch(old -> old == held)) {
          return true;
        }
        if (held != null && open.size() < MOST_ELEMENTS && seen.add(held)) {
          open.add(held);
        }
      }
    }
    return false;
  }

  /** Collections of libraries are left alone, because they may ask a server. */
  private static List<?> contentOf(Object value, String project) {
    String type = value.getClass().getName();
    try {
      if (type.startsWith("java.util.")) {
        Object values = value instanceof Map<?, ?> map ? map.values() : value;
        return values instanceof Collection<?> all && all.size() <= MOST_ELEMENTS
            ? Arrays.asList(all.toArray())
            : List.of();
      }
      List<Object> held = new ArrayList<>();
      if (Origins.areOfOneProject(type, project)) {
        ReflectionUtils.doWithFields(
            value.getClass(), field -> held.add(field.get(value)), Field::trySetAccessible);
      }
      return Collections.unmodifiableList(held);
    } catch (RuntimeException | LinkageError e) {
      return List.of(); // a collection that is changing, or a field of a missing class
    }
  }
}
