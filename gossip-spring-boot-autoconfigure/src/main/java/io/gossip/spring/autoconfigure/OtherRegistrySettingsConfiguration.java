package io.gossip.spring.autoconfigure;

import io.gossip.GossipNode;
import io.gossip.spring.otherregistry.config.ConfigServerBootstrapper;
import io.gossip.spring.otherregistry.config.RunningApplication;
import io.gossip.spring.otherregistry.registration.RegistrySettings;
import io.gossip.spring.service.GossipServices;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Lazy;
import org.springframework.core.env.ConfigurableEnvironment;

/** What the node takes from the clients of other registries, and gives to the Config Server's. */
@Configuration(proxyBeanMethods = false)
class OtherRegistrySettingsConfiguration {

  @Bean
  RegistrySettings gossipRegistrySettings(ApplicationContext context) {
    return new RegistrySettings(context, context.getEnvironment());
  }

  /** For applications that may look for their Config Server by discovery. */
  @Configuration(proxyBeanMethods = false)
  @ConditionalOnClass(value = DiscoveryClient.class, name = ConfigServerBootstrapper.CONFIG_CLIENT)
  static class ConfigClientConfiguration {

    @Bean
    @Lazy(false)
    RunningApplication gossipRunningApplication(
        GossipNode node,
        GossipServices services,
        ConfigurableEnvironment environment,
        ObjectProvider<DiscoveryClient> discovery) {
      return new RunningApplication(environment, node, services, discovery);
    }
  }
}
