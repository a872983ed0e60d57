package io.gossip.spring.autoconfigure;

import io.gossip.GossipNode;
import io.gossip.spring.GossipProperties;
import io.gossip.spring.discovery.HeartbeatPublisher;
import io.gossip.spring.discovery.MemberAddresses;
import io.gossip.spring.loadbalancer.damping.FlapScores;
import io.gossip.spring.otherregistry.instances.BeanLocks;
import io.gossip.spring.otherregistry.instances.ClosedAddresses;
import io.gossip.spring.otherregistry.instances.LoadBalancerCaching;
import io.gossip.spring.otherregistry.instances.MergedDiscoveryClients;
import io.gossip.spring.otherregistry.instances.MergedReactiveDiscoveryClients;
import io.gossip.spring.otherregistry.instances.OtherClientBeans;
import io.gossip.spring.otherregistry.instances.OtherClients;
import io.gossip.spring.otherregistry.instances.OtherHeartbeats;
import io.gossip.spring.otherregistry.instances.OtherInstances;
import io.gossip.spring.otherregistry.instances.OtherRegistries;
import io.gossip.spring.otherregistry.instances.RegistryFilter;
import io.gossip.spring.otherregistry.registration.RegistrySettings;
import io.gossip.spring.service.GossipServices;
import io.gossip.spring.support.beans.Declarations;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.cloud.client.ConditionalOnBlockingDiscoveryEnabled;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.env.Environment;

/** Adds the instances of other registries to those of the cluster. */
@Configuration(proxyBeanMethods = false)
@ConditionalOnBooleanProperty(name = "gossip.discovery.merge", matchIfMissing = true)
class OtherRegistriesConfiguration {

  @Bean
  ClosedAddresses gossipClosedAddresses(
      OtherRegistries registries, ObjectProvider<FlapScores> scores) {
    return new ClosedAddresses(
        registries,
        address -> scores.ifAvailable(known -> known.penalizeReturn(address.identity().id())));
  }

  @Bean
  OtherInstances gossipOtherInstances(
      GossipNode node,
      GossipServices services,
      OtherRegistries registries,
      ClosedAddresses closed,
      ObjectProvider<RegistrySettings> settings) {
    RegistrySettings inherited = settings.getIfAvailable();
    return new OtherInstances(
        new MemberAddresses(
            node::members, node.revocations()::list, () -> services.outside().all()),
        registries,
        closed,
        inherited == null
            ? RegistryFilter.NONE
            : new RegistryFilter(inherited.selectingRegistry(), inherited.wantsPartOfServices()));
  }

  @Bean
  OtherHeartbeats gossipOtherHeartbeats(OtherRegistries registries) {
    return new OtherHeartbeats(registries::refresh);
  }

  private static OtherClients clients(
      ConfigurableListableBeanFactory beans, GossipProperties properties) {
    return new OtherClients(
        new BeanLocks(beans), () -> publishHeartbeat(beans), properties.discovery().order());
  }

  /** A publisher that does not exist yet publishes when the context has started. */
  private static void publishHeartbeat(ConfigurableListableBeanFactory beans) {
    if (beans.getSingleton("gossipHeartbeatPublisher") instanceof HeartbeatPublisher publisher) {
      publisher.otherInstancesChanged();
    }
  }

  /** Reads the other registries through their blocking clients, which they usually have. */
  @Configuration(proxyBeanMethods = false)
  @ConditionalOnBlockingDiscoveryEnabled
  static class BlockingConfiguration {

    @Bean
    OtherRegistries gossipOtherRegistries(
        ConfigurableListableBeanFactory beans,
        GossipProperties properties,
        Environment environment) {
      return new OtherRegistries(
          () -> OtherClientBeans.blocking(beans),
          clients(beans, properties),
          LoadBalancerCaching.maxAge(environment));
    }

    @Bean
    static MergedDiscoveryClients gossipMergedDiscoveryClients(
        ConfigurableListableBeanFactory beans, ObjectProvider<OtherInstances> others) {
      return new MergedDiscoveryClients(new Declarations(beans), others);
    }
  }

  /**
   * Adds the same instances to reactive clients. Reads the other registries through these if
   * blocking clients are switched off.
   */
  @Configuration(proxyBeanMethods = false)
  @ConditionalOnClass(name = "reactor.core.publisher.Flux")
  static class ReactiveConfiguration {

    @Bean
    @ConditionalOnBooleanProperty(
        name = "spring.cloud.discovery.blocking.enabled",
        havingValue = false)
    OtherRegistries gossipOtherReactiveRegistries(
        ConfigurableListableBeanFactory beans,
        GossipProperties properties,
        Environment environment) {
      return new OtherRegistries(
          () -> OtherClientBeans.Reactive.clients(beans),
          clients(beans, properties),
          LoadBalancerCaching.maxAge(environment));
    }

    @Bean
    static MergedReactiveDiscoveryClients gossipMergedReactiveDiscoveryClients(
        ConfigurableListableBeanFactory beans,
        ObjectProvider<OtherInstances> others,
        Environment environment) {
      return new MergedReactiveDiscoveryClients(new Declarations(beans), others, environment);
    }
  }
}
