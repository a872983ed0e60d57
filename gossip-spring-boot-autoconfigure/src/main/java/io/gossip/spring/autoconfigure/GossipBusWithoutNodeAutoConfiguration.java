package io.gossip.spring.autoconfigure;

import io.gossip.GossipNode;
import io.gossip.membership.NodeId;
import io.gossip.spring.bus.BridgeWithoutNode;
import io.gossip.spring.bus.BusId;
import io.gossip.spring.bus.BusRules;
import io.gossip.spring.bus.BusSender;
import io.gossip.spring.bus.GossipBusProperties;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.AutoConfigureOrder;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingClass;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.cloud.bus.BusBridge;
import org.springframework.cloud.bus.RemoteApplicationEventListener;
import org.springframework.cloud.bus.ServiceMatcher;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.core.Ordered;
import org.springframework.core.env.ConfigurableEnvironment;

/**
 * Keeps the events of Spring Cloud Bus in an application with {@code gossip.enabled=false}. The bus
 * would not start without a bridge.
 */
@AutoConfiguration(
    after = GossipBusAutoConfiguration.class,
    beforeName = "org.springframework.cloud.bus.BusAutoConfiguration")
@AutoConfigureOrder(Ordered.LOWEST_PRECEDENCE) // after the bridges of other libraries
@ConditionalOnClass({BusBridge.class, GossipNode.class})
@ConditionalOnMissingClass("org.springframework.cloud.stream.function.StreamBridge")
@ConditionalOnBooleanProperty(name = "spring.cloud.bus.enabled", matchIfMissing = true)
@ConditionalOnMissingBean({BusBridge.class, GossipNode.class})
@EnableConfigurationProperties(GossipBusProperties.class)
public final class GossipBusWithoutNodeAutoConfiguration {

  @Bean
  BusRules gossipBusRules(GossipBusProperties properties, ConfigurableApplicationContext context) {
    return GossipBusAutoConfiguration.rules(null, properties, context);
  }

  @Bean
  BusBridge gossipBusBridge(BusRules rules) {
    return new BridgeWithoutNode(rules);
  }

  @Bean
  static BusId gossipBusId(ConfigurableEnvironment environment) {
    return new BusId(environment, () -> new NodeId("local"));
  }

  @Bean
  @ConditionalOnMissingBean(RemoteApplicationEventListener.class)
  BusSender gossipBusSender(ServiceMatcher matcher, BusBridge bridge, BusId id) {
    return new BusSender(matcher, bridge, id);
  }
}
