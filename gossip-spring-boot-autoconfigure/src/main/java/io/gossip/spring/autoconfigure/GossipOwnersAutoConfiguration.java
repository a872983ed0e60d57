package io.gossip.spring.autoconfigure;

import io.gossip.GossipNode;
import io.gossip.spring.owner.CallKeys;
import io.gossip.spring.owner.KeyOwners;
import io.gossip.spring.owner.OwnershipPublisher;
import io.gossip.spring.owner.OwnershipTable;
import io.gossip.spring.service.GossipServices;
import io.gossip.spring.service.OwnServiceId;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.SearchStrategy;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.Lazy;
import org.springframework.core.env.Environment;

/**
 * The bean {@link KeyOwners}, its events, and calls by key. The bean exists without a node as well,
 * so that an application that uses it starts with {@code gossip.enabled=false}.
 */
@AutoConfiguration(after = GossipAutoConfiguration.class)
@ConditionalOnClass(GossipNode.class)
@Import(CallKeys.class)
public final class GossipOwnersAutoConfiguration {

  @Bean
  @ConditionalOnBean(value = GossipServices.class, search = SearchStrategy.CURRENT)
  OwnershipPublisher gossipOwnershipPublisher(
      GossipNode node, GossipServices services, ApplicationContext context) {
    return new OwnershipPublisher(node, services, context);
  }

  @Bean
  @Conditional(OnNotServedByParent.class)
  @Lazy
  KeyOwners gossipKeyOwners(
      ObjectProvider<OwnershipPublisher> publishers, Environment environment) {
    OwnershipPublisher publisher = publishers.getIfAvailable();
    return publisher == null
        ? OwnershipTable.withoutNode(OwnServiceId.of(environment))
        : publisher.use();
  }
}
