package io.gossip.spring.autoconfigure;

import io.gossip.spring.GossipCacheProperties;
import java.util.List;
import org.springframework.boot.autoconfigure.condition.ConditionMessage;
import org.springframework.boot.autoconfigure.condition.ConditionOutcome;
import org.springframework.boot.autoconfigure.condition.SpringBootCondition;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.core.env.Environment;
import org.springframework.core.type.AnnotatedTypeMetadata;

/**
 * Matches if {@code gossip.cache.names} has any names, or may have some when the application
 * starts.
 */
final class OnCacheNames extends SpringBootCondition {

  @Override
  public ConditionOutcome getMatchOutcome(
      ConditionContext context, AnnotatedTypeMetadata metadata) {
    ConditionMessage.Builder message = ConditionMessage.forCondition("gossip caches");
    return !AheadOfTime.isBuilding() && names(context.getEnvironment()).isEmpty()
        ? ConditionOutcome.noMatch(message.because("there is none in gossip.cache.names"))
        : ConditionOutcome.match(message.because("they may be in gossip.cache.names"));
  }

  static List<String> names(Environment environment) {
    return Binder.get(environment)
        .bindOrCreate("gossip.cache", GossipCacheProperties.class)
        .names();
  }
}
