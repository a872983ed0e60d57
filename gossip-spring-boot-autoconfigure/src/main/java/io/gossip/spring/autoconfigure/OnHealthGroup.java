package io.gossip.spring.autoconfigure;

import org.springframework.boot.autoconfigure.condition.ConditionMessage;
import org.springframework.boot.autoconfigure.condition.ConditionOutcome;
import org.springframework.boot.autoconfigure.condition.SpringBootCondition;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.core.type.AnnotatedTypeMetadata;

/**
 * Matches if {@code gossip.status.health-group} names a health group, or may name one when the
 * application starts.
 */
final class OnHealthGroup extends SpringBootCondition {

  private static final String PROPERTY = "gossip.status.health-group";

  @Override
  public ConditionOutcome getMatchOutcome(
      ConditionContext context, AnnotatedTypeMetadata metadata) {
    ConditionMessage.Builder message = ConditionMessage.forCondition("gossip health group");
    return context.getEnvironment().containsProperty(PROPERTY) || AheadOfTime.isBuilding()
        ? ConditionOutcome.match(message.because(PROPERTY + " may name one"))
        : ConditionOutcome.noMatch(message.because("none is named in " + PROPERTY));
  }
}
