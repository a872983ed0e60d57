package io.gossip.spring.autoconfigure;

import io.gossip.GossipNode;
import io.gossip.spring.GossipInstanceProperties;
import io.gossip.spring.GossipProperties;
import io.gossip.spring.aot.BuiltLoadBalancers;
import io.gossip.spring.discovery.ServiceInstances;
import io.gossip.spring.lifecycle.AfterLastBean;
import io.gossip.spring.loadbalancer.Balancing;
import io.gossip.spring.loadbalancer.CacheWarning;
import io.gossip.spring.loadbalancer.ConfigurationOrder;
import io.gossip.spring.loadbalancer.GossipLoadBalancerClientConfiguration;
import io.gossip.spring.loadbalancer.InstanceChoices;
import io.gossip.spring.loadbalancer.KeyRouting;
import io.gossip.spring.loadbalancer.calls.CallTable;
import io.gossip.spring.loadbalancer.damping.FlapScores;
import io.gossip.spring.service.GossipServices;
import io.gossip.spring.service.Shares;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.AutoConfigureOrder;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.cloud.client.ConditionalOnDiscoveryEnabled;
import org.springframework.cloud.loadbalancer.annotation.LoadBalancerClientConfigurationRegistrar;
import org.springframework.cloud.loadbalancer.annotation.LoadBalancerClients;
import org.springframework.cloud.loadbalancer.config.LoadBalancerAutoConfiguration;
import org.springframework.cloud.loadbalancer.config.LoadBalancerZoneConfig;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.Lazy;
import org.springframework.core.Ordered;
import org.springframework.core.env.Environment;
import org.springframework.util.StringUtils;

/** Lets the load balancer choose from the current view. */
@AutoConfiguration(
    after = GossipAutoConfiguration.class,
    before = LoadBalancerAutoConfiguration.class)
@AutoConfigureOrder(Ordered.LOWEST_PRECEDENCE) // after other libraries that set the zone
@ConditionalOnClass(LoadBalancerClientConfigurationRegistrar.class)
@ConditionalOnBean(GossipNode.class)
@ConditionalOnDiscoveryEnabled
@ConditionalOnBooleanProperty(name = "gossip.loadbalancer.enabled", matchIfMissing = true)
@Import({
  OtherRegistriesConfiguration.class,
  ClientConfigurations.ForRestClient.class,
  ClientConfigurations.ForWebClient.class,
  ClientConfigurations.ForReactorNetty.class,
  ClientConfigurations.ForFeign.class,
  ClientConfigurations.ForGateway.class,
  ClientConfigurations.ForMvcGateway.class,
  BuiltLoadBalancers.class
})
@LoadBalancerClients(
    defaultConfiguration = {GossipLoadBalancerClientConfiguration.class, ConfigurationOrder.class})
public final class GossipLoadBalancerAutoConfiguration {

  /**
   * Exists even without a zone, because an application that is built ahead of time learns its zone
   * only when it starts.
   */
  @Bean
  @ConditionalOnMissingBean
  LoadBalancerZoneConfig gossipLoadBalancerZoneConfig(
      GossipInstanceProperties instance, Environment environment) {
    String preferred = environment.getProperty("spring.cloud.loadbalancer.zone");
    return new LoadBalancerZoneConfig(StringUtils.hasText(preferred) ? preferred : instance.zone());
  }

  @Bean
  @ConditionalOnBooleanProperty(name = "gossip.loadbalancer.bypass-cache", matchIfMissing = true)
  static CacheWarning gossipCacheWarning() {
    return new CacheWarning();
  }

  @Bean
  InstanceChoices gossipInstanceChoices(
      GossipServices services,
      ServiceInstances instances,
      CallTable table,
      ObjectProvider<FlapScores> scores,
      ObjectProvider<KeyRouting.Source> keys,
      ObjectProvider<Shares.Source> shares,
      GossipProperties properties) {
    boolean avoidSuspects = properties.loadbalancer().suspect() == GossipProperties.Suspect.AVOID;
    return new InstanceChoices(
        services,
        instances,
        table,
        scores.getIfAvailable(),
        avoidSuspects,
        keys.getIfAvailable(() -> service -> null),
        shares.getIfAvailable(() -> Shares.Source.NONE));
  }

  @Bean
  CallTable gossipCallTable(GossipProperties properties) {
    return Balancing.table(properties.loadbalancer());
  }

  @Bean
  @Lazy(false) // it checks properties, and learns from calls
  Balancing gossipBalancing(
      GossipNode node,
      GossipProperties properties,
      CallTable table,
      InstanceChoices choices,
      ObjectProvider<FlapScores> scores,
      AfterLastBean last) {
    return Balancing.of(node, properties, table, choices, scores.getIfAvailable(), last::add);
  }
}
