package io.gossip.spring.autoconfigure;

import io.gossip.GossipNode;
import io.gossip.spring.prometheus.GossipTargetsEndpoint;
import io.gossip.spring.prometheus.GossipTargetsProperties;
import io.gossip.spring.service.GossipServices;
import java.time.InstantSource;
import org.springframework.boot.actuate.autoconfigure.endpoint.condition.ConditionalOnAvailableEndpoint;
import org.springframework.boot.actuate.autoconfigure.endpoint.expose.EndpointExposure;
import org.springframework.boot.actuate.endpoint.web.annotation.WebEndpoint;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.core.env.Environment;

/** The endpoint {@code gossiptargets}, at which Prometheus finds the instances. */
@AutoConfiguration(after = GossipAutoConfiguration.class)
@ConditionalOnClass({WebEndpoint.class, ConditionalOnAvailableEndpoint.class})
@ConditionalOnBean(GossipNode.class)
@ConditionalOnAvailableEndpoint(
    endpoint = GossipTargetsEndpoint.class,
    exposure = EndpointExposure.WEB)
@EnableConfigurationProperties(GossipTargetsProperties.class)
public final class GossipTargetsAutoConfiguration {

  @Bean
  @ConditionalOnMissingBean
  GossipTargetsEndpoint gossipTargetsEndpoint(
      GossipNode node,
      Environment environment,
      GossipServices services,
      GossipTargetsProperties properties) {
    PropertyRules.notNegative("gossip.targets.keep-failed", properties.keepFailed());
    return new GossipTargetsEndpoint(
        node::members,
        PhaseForOutsiders.of(node, environment),
        node::put,
        services,
        node.leases()::isAwaited,
        properties.keepFailed(),
        InstantSource.system());
  }
}
