package io.gossip.spring.message;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a record that {@link ClusterMessages} can publish to the {@code @EventListener} methods of
 * all applications. The record may gain and lose components from one version to the next.
 */
@Documented
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
public @interface ClusterMessage {

  /**
   * The name by which all applications know the message, such as {@code price-changed}: 1 to 128
   * bytes without control characters. It must not begin with "gossip.".
   */
  String value();
}
