package io.gossip.spring.settings.inspection;

import java.lang.reflect.Field;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.aop.scope.ScopedProxyFactoryBean;
import org.springframework.aop.scope.ScopedProxyUtils;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.context.Lifecycle;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.util.ClassUtils;

/** Finds what would be lost or left behind if an instance of a scoped bean were replaced. */
final class LostWithInstance {

  private final ConfigurableListableBeanFactory factory;
  private final KeptParts parts;
  private final SetUpCalls setUp;

  LostWithInstance(
      ConfigurableListableBeanFactory factory, CreationCalls atCreation, CreationCalls atLaunch) {
    this.factory = factory;
    this.parts = new KeptParts(factory, atCreation);
    this.setUp = new SetUpCalls(List.of(atCreation, atLaunch));
  }

  /** Returns the harm; {@code null} if none is found. */
  @Nullable String of(String bean, Object instance, boolean hasDestroyMethod) {
    Class<?> type = ClassUtils.getUserClass(AopProxyUtils.ultimateTargetClass(instance));
    if (!hasDestroyMethod
        && !Lifecycle.class.isAssignableFrom(type)
        && (SideEffects.schedulesWhenCreated(type)
            || SideEffects.joinsStaticListWhenCreated(type)
            || SideEffects.subscribesWhenCreated(type, singletonsOf(bean)))) {
      return "its job or subscription, which no destroy method cancels, would go on with the old instance";
    }
    if (ScopedProxyUtils.isScopedTarget(bean)) {
      String proxy = ScopedProxyUtils.getOriginalBeanName(bean);
      String keeper = parts.keeperOf(proxy, type);
      if (keeper != null) {
        return "bean " + keeper + ", which keeps a part of it, would go on with the old instance";
      }
      String filler = setUp.callerOf(proxy, type);
      if (filler != null) {
        return "a new instance would lack what bean " + filler + " has put into it at the start";
      }
    }
    for (Field jobs : CollectedJobs.lostWith(type)) {
      if (singletonsOf(bean).stream().noneMatch(jobs.getType()::isAssignableFrom)) {
        return "no destroy method would finish the work in its field " + jobs.getName();
      }
    }
    String shared = hasDestroyMethod ? singletonClosedBy(bean, instance) : null;
    return shared == null ? null : "the end of the old instance would close bean " + shared;
  }

  private @Nullable String singletonClosedBy(String bean, Object instance) {
    if (!factory.containsBeanDefinition(bean)) {
      return null;
    }
    Set<Object> closed = Collections.newSetFromMap(new IdentityHashMap<>());
    closed.addAll(
        DestroyMethods.closedWith(
            Objects.requireNonNullElse(AopProxyUtils.getSingletonTarget(instance), instance),
            factory.getMergedBeanDefinition(bean).getDestroyMethodName()));
    return Stream.of(factory.getSingletonNames())
        .filter(factory::containsSingleton)
        .filter(name -> closed.contains(exposed(name)))
        .findFirst()
        .orElse(null);
  }

  /** To close the proxy of another scoped bean would close its newest instance. */
  private @Nullable Object exposed(String singleton) {
    Object bean = factory.getSingleton(singleton);
    return bean instanceof ScopedProxyFactoryBean proxy ? proxy.getObject() : bean;
  }

  /** Returns the classes of what a bean can use and that outlives it, the context included. */
  private List<Class<?>> singletonsOf(String bean) {
    return Stream.<Class<?>>concat(
            Stream.of(GenericApplicationContext.class),
            Stream.of(factory.getDependenciesForBean(bean))
                .filter(factory::containsSingleton)
                .flatMap(name -> Stream.ofNullable(factory.getType(name, false))))
        .toList();
  }
}
