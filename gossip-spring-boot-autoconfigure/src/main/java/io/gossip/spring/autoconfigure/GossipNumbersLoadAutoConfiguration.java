package io.gossip.spring.autoconfigure;

import io.gossip.GossipNode;
import io.gossip.spring.GossipProperties;
import io.gossip.spring.calls.LeastBusy;
import io.gossip.spring.number.LoadNumber;
import java.util.Objects;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.AutoConfigureOrder;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Condition;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.context.annotation.Conditional;
import org.springframework.core.Ordered;
import org.springframework.core.type.AnnotatedTypeMetadata;

/** Lets {@code least-busy} use a number of the cluster as the load of each instance. */
@AutoConfiguration(after = GossipLoadBalancerAutoConfiguration.class)
@AutoConfigureOrder(Ordered.LOWEST_PRECEDENCE) // so that the load balancer stays last
@ConditionalOnClass(GossipNode.class)
@ConditionalOnBean(LeastBusy.class)
@Conditional(GossipNumbersLoadAutoConfiguration.OnLoadNumber.class)
public final class GossipNumbersLoadAutoConfiguration {

  @Bean
  LoadNumber gossipLoadNumber(GossipNode node, GossipProperties properties) {
    return new LoadNumber(
        node, Objects.requireNonNullElse(properties.loadbalancer().loadNumber(), ""));
  }

  /** Matches if the application names a number, or may do so when it is deployed. */
  static final class OnLoadNumber implements Condition {
    @Override
    public boolean matches(ConditionContext context, AnnotatedTypeMetadata metadata) {
      return AheadOfTime.isBuilding()
          || Binder.get(context.getEnvironment()).bind(LoadNumber.PROPERTY, String.class).isBound();
    }
  }
}
