package io.gossip.spring.autoconfigure;

import io.gossip.GossipNode;
import io.gossip.spring.GossipProperties;
import io.gossip.spring.actuate.admin.AdminWiring;
import io.gossip.spring.diagnostics.PropertyRules;
import io.gossip.spring.discovery.GossipDiscoveryClient;
import io.gossip.spring.discovery.HeartbeatPublisher;
import io.gossip.spring.discovery.ServiceInstances;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.cloud.client.CommonsClientAutoConfiguration;
import org.springframework.cloud.client.ConditionalOnDiscoveryEnabled;
import org.springframework.cloud.client.actuator.HasFeatures;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.cloud.client.discovery.simple.SimpleDiscoveryClientAutoConfiguration;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;

/** The discovery client, and the heartbeat that reports when its instances have changed. */
@AutoConfiguration(
    after = GossipAutoConfiguration.class,
    before = {SimpleDiscoveryClientAutoConfiguration.class, CommonsClientAutoConfiguration.class},
    beforeName = AdminWiring.CONFIGURATION)
@ConditionalOnClass(DiscoveryClient.class)
@ConditionalOnBean(GossipNode.class)
@ConditionalOnDiscoveryEnabled
@ConditionalOnBooleanProperty(name = "gossip.discovery.enabled", matchIfMissing = true)
@Import(OtherRegistriesConfiguration.class)
public final class GossipDiscoveryClientAutoConfiguration {

  private static final String BLOCKING = "spring.cloud.discovery.blocking.enabled";

  @Bean
  @ConditionalOnBooleanProperty(name = BLOCKING, matchIfMissing = true)
  @ConditionalOnMissingBean
  GossipDiscoveryClient gossipDiscoveryClient(
      ServiceInstances instances, GossipProperties properties) {
    GossipProperties.Discovery discovery = properties.discovery();
    return new GossipDiscoveryClient(instances, discovery.includeSuspect(), discovery.order());
  }

  @Bean
  @ConditionalOnBooleanProperty(name = BLOCKING, matchIfMissing = true)
  @ConditionalOnClass(name = AdminWiring.CONFIGURATION)
  @ConditionalOnBooleanProperty(name = "gossip.discovery.heartbeat.enabled", matchIfMissing = true)
  static AdminWiring gossipAdminWiring() {
    return new AdminWiring();
  }

  @Bean
  @ConditionalOnBooleanProperty(name = BLOCKING, matchIfMissing = true)
  HasFeatures gossipFeatures() {
    return HasFeatures.namedFeature("Gossip Discovery", GossipDiscoveryClient.class);
  }

  @Bean
  @ConditionalOnBooleanProperty(name = "gossip.discovery.heartbeat.enabled", matchIfMissing = true)
  HeartbeatPublisher gossipHeartbeatPublisher(
      GossipNode node,
      ServiceInstances instances,
      ApplicationContext context,
      GossipProperties properties) {
    GossipProperties.Discovery discovery = properties.discovery();
    GossipDiscoveryClient client =
        new GossipDiscoveryClient(instances, discovery.includeSuspect(), discovery.order());
    GossipProperties.Heartbeat heartbeat = discovery.heartbeat();
    PropertyRules.notNegative("gossip.discovery.heartbeat.debounce", heartbeat.debounce());
    PropertyRules.notNegative("gossip.discovery.heartbeat.max-delay", heartbeat.maxDelay());
    return new HeartbeatPublisher(
        node, client, context, heartbeat.debounce(), heartbeat.maxDelay());
  }
}
