package io.gossip.spring.settings.scope;

import java.lang.reflect.Executable;
import java.lang.reflect.Type;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.springframework.aop.scope.ScopedProxyUtils;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.ObjectFactory;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.core.ResolvableType;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/** Which beans a bean may have taken values from. */
public record BeanDependencies(ConfigurableListableBeanFactory factory) {

  /**
   * Returns the bean, those that it was given or can look up, and theirs. The way ends at beans of
   * frameworks, through which everything would depend on everything.
   *
   * @param findable the beans that count for one that can look up any
   */
  public Set<String> of(String bean, Collection<String> findable) {
    Set<String> found = new HashSet<>(Set.of(bean));
    Deque<String> open = new ArrayDeque<>(found);
    while (!open.isEmpty()) {
      String next = open.remove();
      List<String> others = new ArrayList<>(List.of(factory.getDependenciesForBean(next)));
      others.add(ScopedProxyUtils.getTargetBeanName(next));
      if (ScopedProxyUtils.isScopedTarget(next)) {
        // Spring notes the call of another @Bean method under the name of the proxy.
        others.addAll(
            List.of(factory.getDependenciesForBean(ScopedProxyUtils.getOriginalBeanName(next))));
      }
      if (next.equals(bean) && !isOfFramework(bean)) {
        others.addAll(lookedUp(bean, findable));
      }
      for (String other : others) {
        if (factory.containsBean(other) && found.add(other) && !isOfFramework(other)) {
          open.add(other);
        }
      }
    }
    return found;
  }

  /** Spring keeps no record of what a bean gets from a provider or from the context. */
  private List<String> lookedUp(String bean, Collection<String> findable) {
    List<Type> inputs = new ArrayList<>();
    Class<?> type = typeOf(bean);
    ReflectionUtils.doWithFields(type, field -> inputs.add(field.getGenericType()));
    List<Executable> creators = new ArrayList<>(List.of(type.getDeclaredConstructors()));
    if (factory.getMergedBeanDefinition(bean) instanceof RootBeanDefinition root
        && root.getResolvedFactoryMethod() != null) {
      creators.add(root.getResolvedFactoryMethod());
    }
    creators.forEach(each -> inputs.addAll(List.of(each.getGenericParameterTypes())));
    return findable.stream()
        .filter(other ->
            inputs.stream()
                .map(ResolvableType::forType)
                .anyMatch(input -> leadsTo(input, typeOf(other))))
        .toList();
  }

  private static boolean leadsTo(ResolvableType input, Class<?> other) {
    return BeanFactory.class.isAssignableFrom(input.toClass())
        || (ObjectFactory.class.isAssignableFrom(input.toClass())
            && input.getGeneric().toClass().isAssignableFrom(other));
  }

  boolean isOfFramework(String bean) {
    String maker =
        factory.containsBeanDefinition(bean)
            ? factory.getMergedBeanDefinition(bean).getFactoryBeanName()
            : null;
    String origin = typeOf(maker == null ? bean : maker).getName();
    return origin.startsWith("org.springframework.")
        || origin.startsWith("io.gossip.spring.autoconfigure.");
  }

  private Class<?> typeOf(String bean) {
    Class<?> type = factory.getType(bean, false);
    return type == null ? Object.class : ClassUtils.getUserClass(type);
  }
}
