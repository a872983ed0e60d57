package io.gossip.spring.autoconfigure;

import io.gossip.GossipNode;
import io.gossip.spring.lifecycle.LocalService;
import io.gossip.spring.node.GeneratedIdentity;
import io.gossip.spring.override.LastingOverride;
import java.time.InstantSource;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.SearchStrategy;
import org.springframework.context.annotation.Bean;

/** Lets the status that an operator has set outlast a restart of the instance. */
@AutoConfiguration(after = GossipAutoConfiguration.class)
@ConditionalOnBean(value = LocalService.class, search = SearchStrategy.CURRENT)
public final class GossipOverrideAutoConfiguration {

  /** Null if the next process has another instance id anyway. */
  @Bean
  @Nullable LastingOverride gossipLastingOverride(
      GossipNode node, LocalService service, GeneratedIdentity identity) {
    boolean isGenerated =
        node.id().equals(identity.id()) && node.id().value().equals(service.instanceId());
    return isGenerated ? null : new LastingOverride(node, service, InstantSource.system());
  }
}
