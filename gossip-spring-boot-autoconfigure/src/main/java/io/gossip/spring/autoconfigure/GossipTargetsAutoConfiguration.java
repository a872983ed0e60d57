package io.gossip.spring.autoconfigure;

import io.gossip.GossipNode;
import io.gossip.spring.actuate.ShownValues;
import io.gossip.spring.diagnostics.PropertyRules;
import io.gossip.spring.fleet.prometheus.GossipTargetsEndpoint;
import io.gossip.spring.fleet.prometheus.GossipTargetsProperties;
import io.gossip.spring.service.FirstWait;
import io.gossip.spring.service.GossipServices;
import io.gossip.spring.service.PhaseForOutsiders;
import org.springframework.boot.actuate.autoconfigure.endpoint.condition.ConditionalOnAvailableEndpoint;
import org.springframework.boot.actuate.autoconfigure.endpoint.expose.EndpointExposure;
import org.springframework.boot.actuate.endpoint.web.annotation.WebEndpoint;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;

/** The endpoint {@code gossiptargets}, at which Prometheus finds the instances. */
@AutoConfiguration(after = GossipAutoConfiguration.class)
@ConditionalOnClass({WebEndpoint.class, ConditionalOnAvailableEndpoint.class})
@ConditionalOnBean(GossipNode.class)
@ConditionalOnAvailableEndpoint(
    endpoint = GossipTargetsEndpoint.class,
    exposure = EndpointExposure.WEB)
@EnableConfigurationProperties(GossipTargetsProperties.class)
@Import(OutsidersConfiguration.class)
public final class GossipTargetsAutoConfiguration {

  @Bean
  @ConditionalOnMissingBean
  GossipTargetsEndpoint gossipTargetsEndpoint(
      GossipNode node,
      PhaseForOutsiders phase,
      FirstWait wait,
      GossipServices services,
      GossipTargetsProperties properties,
      ApplicationContext context) {
    PropertyRules.notNegative("gossip.targets.keep-failed", properties.keepFailed());
    return new GossipTargetsEndpoint(
        node::members,
        phase,
        node::put,
        services,
        node.leases()::isAwaited,
        properties.keepFailed(),
        wait,
        ShownValues.at("gossiptargets", context));
  }
}
