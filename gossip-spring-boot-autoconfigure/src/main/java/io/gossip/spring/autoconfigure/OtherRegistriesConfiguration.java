package io.gossip.spring.autoconfigure;

import io.gossip.spring.discovery.ServiceInstances;
import io.gossip.spring.otherregistry.instances.MergedDiscoveryClients;
import io.gossip.spring.otherregistry.instances.RegistryWatch;
import io.gossip.spring.service.GossipServices;
import io.gossip.spring.support.beans.Declarations;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.env.Environment;

/**
 * The services of the cluster and of other registries, in the form that both discovery clients and
 * the load balancer need.
 */
@Configuration(proxyBeanMethods = false)
class OtherRegistriesConfiguration {

  private static final String MERGE = "gossip.discovery.merge";

  @Bean
  ServiceInstances gossipServiceInstances(
      GossipServices services, ObjectProvider<RegistryWatch> others) {
    RegistryWatch watch = others.getIfAvailable();
    return new ServiceInstances(services, watch == null ? null : watch.instances());
  }

  @Bean
  @ConditionalOnBooleanProperty(name = MERGE, matchIfMissing = true)
  RegistryWatch gossipOtherRegistries(ConfigurableApplicationContext context) {
    return new RegistryWatch(context);
  }

  @Bean
  @ConditionalOnBooleanProperty(name = MERGE, matchIfMissing = true)
  static MergedDiscoveryClients gossipMergedDiscoveryClients(
      ConfigurableListableBeanFactory beans,
      ObjectProvider<RegistryWatch> others,
      Environment environment) {
    return new MergedDiscoveryClients(
        new Declarations(beans), () -> others.getObject().instances(), environment);
  }
}
