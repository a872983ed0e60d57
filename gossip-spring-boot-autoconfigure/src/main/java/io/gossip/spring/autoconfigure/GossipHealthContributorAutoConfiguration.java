package io.gossip.spring.autoconfigure;

import io.gossip.GossipNode;
import io.gossip.spring.GossipProperties;
import io.gossip.spring.actuate.AddOnHealth;
import io.gossip.spring.actuate.GossipHealthIndicator;
import io.gossip.spring.actuate.IsolatedStatus;
import io.gossip.spring.actuate.Reports;
import io.gossip.spring.actuate.explain.ApplicationProblems;
import io.gossip.spring.keys.OwnCertificate;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.health.actuate.endpoint.StatusAggregator;
import org.springframework.boot.health.autoconfigure.contributor.ConditionalOnEnabledHealthIndicator;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.context.annotation.Bean;
import org.springframework.core.env.Environment;

/** The health indicator {@code gossip}. */
@AutoConfiguration(after = GossipAutoConfiguration.class)
@ConditionalOnClass({HealthIndicator.class, ConditionalOnEnabledHealthIndicator.class})
@ConditionalOnBean(GossipNode.class)
@ConditionalOnEnabledHealthIndicator("gossip")
public final class GossipHealthContributorAutoConfiguration {

  @Bean
  @ConditionalOnMissingBean(name = {"gossipHealthIndicator", "gossipHealthContributor"})
  GossipHealthIndicator gossipHealthIndicator(
      GossipNode node,
      Reports reports,
      ApplicationProblems problems,
      GossipProperties properties,
      Environment environment,
      ObjectProvider<StatusAggregator> aggregator,
      ObjectProvider<OwnCertificate> certificate,
      ObjectProvider<AddOnHealth> addOns) {

    return new GossipHealthIndicator(
        node,
        reports,
        problems,
        properties.health(),
        new IsolatedStatus(properties.health(), environment, aggregator),
        certificate.getIfAvailable(),
        addOns.orderedStream().toList());
  }
}
