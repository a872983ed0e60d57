package io.gossip.spring.autoconfigure;

import io.gossip.spring.GossipProperties;
import org.springframework.boot.autoconfigure.condition.ConditionOutcome;
import org.springframework.boot.autoconfigure.condition.SpringBootCondition;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.core.type.AnnotatedTypeMetadata;

/** Matches if the quarantine or the strategy needs to know the load balancer's calls. */
final class OnTrackedCalls extends SpringBootCondition {

  @Override
  public ConditionOutcome getMatchOutcome(
      ConditionContext context, AnnotatedTypeMetadata metadata) {
    Binder binder = Binder.get(context.getEnvironment());
    boolean needed =
        AheadOfTime.isBuilding()
            || binder.bind("gossip.loadbalancer.feedback.enabled", Boolean.class).orElse(true)
            || binder
                    .bind("gossip.loadbalancer.strategy", GossipProperties.Strategy.class)
                    .orElse(null)
                == GossipProperties.Strategy.LEAST_BUSY;
    return needed
        ? ConditionOutcome.match("gossip.loadbalancer.feedback or least-busy may be on")
        : ConditionOutcome.noMatch("gossip.loadbalancer.feedback and least-busy are off");
  }
}
