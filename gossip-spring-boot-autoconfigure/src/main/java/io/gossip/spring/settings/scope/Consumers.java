package io.gossip.spring.settings.scope;

import java.lang.reflect.AnnotatedElement;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/**
 * Finds beans with annotations such as {@code @KafkaListener}. Their libraries start a consumer for
 * each new instance, and never stop that of an old one.
 */
public final class Consumers {

  private static final Pattern NAME =
      Pattern.compile(
          "(Jms|Kafka|Rabbit|Sqs|Redis|(Reactive)?Pulsar|RocketMQMessage)Listeners?|ServiceActivator|XxlJob");

  private Consumers() {}

  /** Returns whether the class or one of its methods has such an annotation. */
  public static boolean includes(Class<?> type) {
    return Stream.<AnnotatedElement>concat(
            Stream.of(ClassUtils.getUserClass(type)),
            Stream.of(ReflectionUtils.getAllDeclaredMethods(type)))
        .flatMap(
            element ->
                MergedAnnotations.from(element, MergedAnnotations.SearchStrategy.TYPE_HIERARCHY)
                    .stream())
        .anyMatch(annotation -> NAME.matcher(annotation.getType().getSimpleName()).matches());
  }
}
