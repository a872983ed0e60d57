package io.gossip.spring.autoconfigure;

import io.gossip.GossipNode;
import io.gossip.spring.diagnostics.PropertyRules;
import io.gossip.spring.service.FirstWait;
import io.gossip.spring.service.GossipListsProperties;
import io.gossip.spring.service.PhaseForOutsiders;
import java.time.InstantSource;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.env.Environment;

/** What the lists for Eureka's clients, DNS and Prometheus share. */
@Configuration(proxyBeanMethods = false)
@EnableConfigurationProperties(GossipListsProperties.class)
class OutsidersConfiguration {

  @Bean
  FirstWait gossipFirstWait(GossipListsProperties properties) {
    PropertyRules.notNegative("gossip.lists.first-wait", properties.firstWait());
    return new FirstWait(properties.firstWait(), InstantSource.system());
  }

  @Bean
  PhaseForOutsiders gossipPhaseForOutsiders(
      GossipNode node, Environment environment, FirstWait wait) {
    return new PhaseForOutsiders(
        node::members,
        node::phase,
        node::isSeedAlone,
        environment.getProperty("gossip.seed-registry.enabled", Boolean.class, false),
        wait);
  }
}
