package io.gossip.spring.settings.scope;

import io.gossip.spring.binding.reads.CollectedJobs;
import io.gossip.spring.binding.reads.CreationCalls;
import io.gossip.spring.binding.reads.DestroyMethods;
import io.gossip.spring.binding.reads.KeptParts;
import io.gossip.spring.binding.reads.SetUpCalls;
import io.gossip.spring.binding.reads.SideEffects;
import io.gossip.spring.binding.reads.StartPhase;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Field;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.aop.scope.ScopedProxyFactoryBean;
import org.springframework.aop.scope.ScopedProxyUtils;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.context.Lifecycle;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/** Tells which beans of the refresh scope would stop working if they were built again. */
public final class KeptBeans {

  /** These libraries start a consumer for each new instance, and never stop that of an old one. */
  private static final Pattern CONSUMER =
      Pattern.compile(
          "(Jms|Kafka|Rabbit|Sqs|Redis|(Reactive)?Pulsar|RocketMQMessage)Listeners?|ServiceActivator");

  /** XXL-Job's executor has its threads in static fields, and cannot start twice in one process. */
  private static final String JOB_EXECUTOR = "XxlJobExecutor";

  private final ConfigurableListableBeanFactory factory;
  private final ScopedInstances instances;
  private final KeptParts parts;
  private final SetUpCalls setUp;

  /** Looks at these instances. */
  public KeptBeans(
      ConfigurableListableBeanFactory factory,
      ScopedInstances instances,
      CreationCalls atCreation,
      CreationCalls atLaunch) {
    this.setUp = new SetUpCalls(List.of(atCreation, atLaunch));
    this.parts = new KeptParts(factory, atCreation);
    this.factory = factory;
    this.instances = instances;
  }

  /** Returns the harm of building a bean again; {@code null} if there is none. */
  public @Nullable String whyKept(String bean) {
    String holder = holderOf(bean);
    if (holder != null) {
      return holder + " would go on with the old instance";
    }
    String filler =
        ScopedProxyUtils.isScopedTarget(bean)
            ? setUp.callerOf(ScopedProxyUtils.getOriginalBeanName(bean), typeOf(bean))
            : null;
    if (filler != null) {
      return "a new instance would lack what bean " + filler + " has put into it at the start";
    }
    for (Field jobs : CollectedJobs.lostWith(typeOf(bean))) {
      if (singletonsOf(bean).stream().noneMatch(jobs.getType()::isAssignableFrom)) {
        return "no destroy method would finish the work in its field " + jobs.getName();
      }
    }
    String shared = singletonClosedBy(bean);
    return shared == null ? null : "the end of the old instance would close bean " + shared;
  }

  private @Nullable String singletonClosedBy(String bean) {
    Object instance = instances.history.newest(bean);
    if (instance == null
        || instances.isWithoutDestruction(bean)
        || !factory.containsBeanDefinition(bean)) {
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

  /** Returns what would go on using the first instance; {@code null} if nothing would. */
  private @Nullable String holderOf(String bean) {
    Class<?> type = typeOf(bean);
    if (isConsumer(type)) {
      return "its listener";
    }
    if (Stream.<Class<?>>iterate(type, Objects::nonNull, Class::getSuperclass)
        .anyMatch(each -> each.getSimpleName().equals(JOB_EXECUTOR))) {
      return "the threads of its library";
    }
    if (instances.isWithoutDestruction(bean)
        && !Lifecycle.class.isAssignableFrom(type)
        && (SideEffects.schedulesWhenCreated(type)
            || SideEffects.joinsStaticListWhenCreated(type)
            || SideEffects.subscribesWhenCreated(type, singletonsOf(bean)))) {
      return "its job or subscription, which no destroy method cancels,";
    }
    if (ScopedProxyUtils.isScopedTarget(bean)) {
      String keeper = parts.keeperOf(ScopedProxyUtils.getOriginalBeanName(bean), type);
      return keeper == null ? null : "bean " + keeper + ", which keeps a part of it,";
    }
    return StartPhase.isServletOrFilter(type)
        ? "the servlet container"
        : Stream.of(factory.getDependentBeans(bean))
            .filter(factory::containsSingleton)
            .map(holder -> "bean " + holder)
            .findFirst()
            .orElse(null);
  }

  /** Returns whether nothing would set up an instance that is built after the start. */
  public boolean isSetUpAtLaunch(String bean) {
    return SideEffects.inLaunch(typeOf(bean));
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

  private Class<?> typeOf(String bean) {
    Object instance = instances.history.newest(bean);
    return instance == null
        ? Object.class
        : ClassUtils.getUserClass(AopProxyUtils.ultimateTargetClass(instance));
  }

  private static boolean isConsumer(Class<?> type) {
    return Stream.<AnnotatedElement>concat(
            Stream.of(type), Stream.of(ReflectionUtils.getAllDeclaredMethods(type)))
        .flatMap(
            element ->
                MergedAnnotations.from(element, MergedAnnotations.SearchStrategy.TYPE_HIERARCHY)
                    .stream())
        .anyMatch(annotation -> CONSUMER.matcher(annotation.getType().getSimpleName()).matches());
  }
}
