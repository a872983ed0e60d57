package io.gossip.spring.autoconfigure;

import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import org.springframework.context.annotation.Conditional;

/**
 * Matches if a property has a value or elements. In a build ahead of time it always matches,
 * because the deployment may set the property.
 */
@Retention(RetentionPolicy.RUNTIME)
@Conditional(OnSetProperty.class)
@interface IfSet {

  /** Returns the name of the property. */
  String value();
}
