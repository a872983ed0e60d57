package io.gossip.spring.otherregistry.config;

import java.util.List;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.cloud.config.client.ConfigServerInstanceProvider;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Primary;
import org.springframework.core.env.ConfigurableEnvironment;

/** Adds the cluster to the search for the Config Server in Spring Cloud's bootstrap context. */
@Configuration(proxyBeanMethods = false)
@ConditionalOnClass(name = ConfigServerBootstrapper.CONFIG_CLIENT)
@ConditionalOnBooleanProperty("spring.cloud.config.discovery.enabled")
@ConditionalOnBooleanProperty(name = "gossip.enabled", matchIfMissing = true)
final class ConfigServerBootstrapConfiguration {

  /**
   * Primary, because Spring Cloud Config takes one function. Eureka offers a function as well, and
   * Consul and ZooKeeper offer a discovery client.
   */
  @Bean
  @Primary
  ConfigServers gossipConfigServers(
      ConfigurableEnvironment environment,
      ObjectProvider<ConfigServerInstanceProvider.Function> functions,
      ObjectProvider<DiscoveryClient> clients,
      SearchedCluster searched) {
    ConfigServerInstanceProvider.Function other =
        functions.stream(type -> type != ConfigServers.class).findFirst().orElse(null);
    DiscoveryClient client = other == null ? clients.getIfUnique() : null;
    return new ConfigServers(
        environment,
        () -> Binder.get(environment),
        client == null ? other : client::getInstances,
        List::of,
        searched);
  }

  /** Spring Cloud applies this initializer to the application's own context. */
  @Bean
  SearchedCluster gossipSearchedCluster() {
    return new SearchedCluster();
  }
}
