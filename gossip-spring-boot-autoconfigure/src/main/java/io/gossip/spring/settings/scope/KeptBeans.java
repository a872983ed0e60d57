package io.gossip.spring.settings.scope;

import io.gossip.spring.settings.binding.Inspection;
import io.gossip.spring.settings.binding.ServletBeans;
import java.lang.reflect.AnnotatedElement;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.aop.scope.ScopedProxyUtils;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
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
  private final Inspection inspection;

  /** Looks at these instances. */
  public KeptBeans(
      ConfigurableListableBeanFactory factory, ScopedInstances instances, Inspection inspection) {
    this.factory = factory;
    this.instances = instances;
    this.inspection = inspection;
  }

  /** Returns the harm of building a bean again; {@code null} if there is none. */
  public @Nullable String whyKept(String bean) {
    String holder = holderOf(bean);
    if (holder != null) {
      return holder + " would go on with the old instance";
    }
    Object instance = instances.history.newest(bean);
    return instance == null
        ? null
        : inspection.whyKept(bean, instance, !instances.isWithoutDestruction(bean));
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
    if (ScopedProxyUtils.isScopedTarget(bean)) {
      return null;
    }
    return ServletBeans.isServletOrFilter(type)
        ? "the servlet container"
        : Stream.of(factory.getDependentBeans(bean))
            .filter(factory::containsSingleton)
            .map(holder -> "bean " + holder)
            .findFirst()
            .orElse(null);
  }

  /** Returns whether nothing would set up an instance that is built after the start. */
  public boolean isSetUpAtLaunch(String bean) {
    return inspection.hasLastingEffect(typeOf(bean), Inspection.Code.LAUNCH);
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
        .flatMap(element ->
            MergedAnnotations.from(element, MergedAnnotations.SearchStrategy.TYPE_HIERARCHY)
                .stream())
        .anyMatch(annotation -> CONSUMER.matcher(annotation.getType().getSimpleName()).matches());
  }
}
