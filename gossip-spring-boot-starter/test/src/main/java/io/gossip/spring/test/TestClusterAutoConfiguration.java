package io.gossip.spring.test;

import io.gossip.GossipNode;
import io.gossip.spring.autoconfigure.GossipAutoConfiguration;
import io.gossip.spring.event.GossipEventPublisher;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;

/** Provides a {@link TestCluster} if the application has a node that publishes events. */
@AutoConfiguration(after = GossipAutoConfiguration.class)
@ConditionalOnBean({GossipNode.class, GossipEventPublisher.class})
public final class TestClusterAutoConfiguration {

  @Bean
  TestCluster gossipTestCluster(GossipNode node, ReceivedEvents seen, ApplicationContext context) {
    return new TestCluster(node, seen, new ApplicationInputs(node, context));
  }

  @Bean
  ReceivedEvents gossipTestEvents() {
    return new ReceivedEvents();
  }
}
