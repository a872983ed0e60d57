package io.gossip.spring.autoconfigure;

import org.springframework.context.annotation.Condition;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.core.type.AnnotatedTypeMetadata;
import org.springframework.util.StringUtils;

/** Matches if the port of a server is set, or may be set after a build ahead of time. */
abstract class OnServerPort implements Condition {

  private final String property;

  OnServerPort(String property) {
    this.property = property;
  }

  @Override
  public boolean matches(ConditionContext context, AnnotatedTypeMetadata metadata) {
    return AheadOfTime.isBuilding()
        || StringUtils.hasText(context.getEnvironment().getProperty(property));
  }
}
