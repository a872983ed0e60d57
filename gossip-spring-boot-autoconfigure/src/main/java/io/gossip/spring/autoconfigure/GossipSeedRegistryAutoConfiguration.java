package io.gossip.spring.autoconfigure;

import io.gossip.GossipNode;
import io.gossip.seed.SeedSource;
import io.gossip.spring.GossipConnectionDetails;
import io.gossip.spring.GossipProperties;
import io.gossip.spring.diagnostics.InvalidGossipPropertyException;
import io.gossip.spring.node.NodeFactory;
import io.gossip.spring.otherregistry.instances.OtherClientBeans;
import io.gossip.spring.otherregistry.instances.OtherClients;
import io.gossip.spring.otherregistry.seeds.GossipSeedRegistryProperties;
import io.gossip.spring.otherregistry.seeds.RegistrySeeds;
import java.util.List;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.SearchStrategy;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;

/** Seeds from another registry, with {@code gossip.seed-registry.enabled}. */
@AutoConfiguration(after = GossipAutoConfiguration.class)
@ConditionalOnClass(DiscoveryClient.class)
@ConditionalOnBooleanProperty("gossip.seed-registry.enabled")
@ConditionalOnBean(
    value = {GossipNode.class, GossipProperties.class},
    search = SearchStrategy.CURRENT)
@EnableConfigurationProperties(GossipSeedRegistryProperties.class)
public final class GossipSeedRegistryAutoConfiguration {

  @Bean
  RegistrySeeds gossipRegistrySeeds(ApplicationContext context, GossipProperties properties) {
    return new RegistrySeeds(context, () -> registries(context), properties.clusterName());
  }

  /** Such an application would start as a cluster of its own, and find no service. */
  @Bean
  SmartInitializingSingleton gossipSeedRegistryCheck(
      ApplicationContext context, GossipConnectionDetails connection, List<SeedSource> sources) {
    return () -> {
      if (sources.size() == 1
          && registries(context).isEmpty()
          && NodeFactory.parse(connection.getSeeds()).isEmpty()) {
        throw new InvalidGossipPropertyException(
            "gossip.seed-registry.enabled",
            true,
            "is the only source of seeds, and needs the client of another registry, which is switched off (first set gossip.seeds or gossip.seed-table.enabled=true in all applications; to run alone, set this property to false)");
      }
    };
  }

  private static List<DiscoveryClient> registries(ApplicationContext context) {
    boolean isBlocking =
        context
            .getEnvironment()
            .getProperty("spring.cloud.discovery.blocking.enabled", Boolean.class, true);
    List<DiscoveryClient> clients =
        isBlocking ? OtherClientBeans.blocking(context) : OtherClientBeans.reactive(context);
    return clients.stream().filter(each -> !OtherClients.isStaticList(each)).toList();
  }
}
