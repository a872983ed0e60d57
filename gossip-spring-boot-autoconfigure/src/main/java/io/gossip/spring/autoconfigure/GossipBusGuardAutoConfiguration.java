package io.gossip.spring.autoconfigure;

import io.gossip.spring.bus.BusRules;
import io.gossip.spring.bus.EnvironmentGuard;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.AutoConfigureOrder;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.cloud.bus.BusBridge;
import org.springframework.cloud.bus.ServiceMatcher;
import org.springframework.context.annotation.Bean;
import org.springframework.core.Ordered;
import org.springframework.core.env.ConfigurableEnvironment;

/**
 * Keeps {@code busenv} to the allowed properties, also in a child context that uses the bus of its
 * parent.
 */
@AutoConfiguration(
    after = {GossipBusAutoConfiguration.class, GossipBusWithoutNodeAutoConfiguration.class})
@AutoConfigureOrder(Ordered.LOWEST_PRECEDENCE)
@ConditionalOnClass(BusBridge.class)
@ConditionalOnBean(BusRules.class)
public final class GossipBusGuardAutoConfiguration {

  @Bean
  static EnvironmentGuard gossipBusEnvironmentGuard(
      ConfigurableEnvironment environment,
      ObjectProvider<ServiceMatcher> matcher,
      ObjectProvider<BusRules> rules) {
    return new EnvironmentGuard(environment, matcher::getObject, rules::getObject);
  }
}
