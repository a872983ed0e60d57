package io.gossip.spring.settings.inspection;

import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/**
 * Finds a singleton that keeps a named part of another bean: a cache of a cache manager, or a
 * collection of a database client. Such a singleton asks the bean for an interface while it is
 * created, and has a field for an interface of the same package.
 */
record KeptParts(ConfigurableListableBeanFactory factory, CreationCalls calls) {

  /** Returns the name of such a singleton; {@code null} if there is none. */
  @Nullable String keeperOf(String bean, Class<?> type) {
    return Stream.concat(Stream.of(type), ClassUtils.getAllInterfacesForClassAsSet(type).stream())
        .flatMap(owner ->
            Stream.of(owner.getMethods())
                .filter(KeptParts::returnsPart)
                .flatMap(method -> keepers(bean, owner, method)))
        .findFirst()
        .orElse(null);
  }

  private static boolean returnsPart(Method method) {
    Class<?> result = method.getReturnType();
    // Without a name it is mostly a tool, such as a translator of exceptions.
    return List.of(method.getParameterTypes()).contains(String.class)
        && result.isInterface()
        && !result.getName().startsWith("java.");
  }

  private Stream<String> keepers(String bean, Class<?> owner, Method method) {
    String library = method.getReturnType().getPackageName();
    return calls
        .callers(bean, new MethodCalls.Call(owner.getName(), method.getName())::equals)
        .stream()
        .filter(caller ->
            heldTypes(caller).stream()
                .anyMatch(held ->
                    held.isInterface()
                        && held.getPackageName().equals(library)
                        && !isInjected(caller, held)));
  }

  /** The result of a {@code @Bean} method may itself be the part. */
  private List<Class<?>> heldTypes(String singleton) {
    List<Class<?>> types = new ArrayList<>();
    if (factory.getMergedBeanDefinition(singleton) instanceof RootBeanDefinition root
        && root.getResolvedFactoryMethod() != null) {
      types.add(root.getResolvedFactoryMethod().getReturnType());
    }
    Class<?> type = factory.getType(singleton, false);
    if (type != null) {
      ReflectionUtils.doWithFields(type, field -> types.add(field.getType()));
    }
    return types;
  }

  private boolean isInjected(String singleton, Class<?> type) {
    return Stream.of(factory.getDependenciesForBean(singleton))
        .anyMatch(other -> factory.containsBean(other) && factory.isTypeMatch(other, type));
  }
}
