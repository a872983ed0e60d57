package io.gossip.spring.autoconfigure;

import io.gossip.spring.discovery.InstanceSource;
import io.gossip.spring.discovery.ServiceInstances;
import io.gossip.spring.service.GossipServices;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;

/**
 * The services of the cluster, in the form that both discovery clients and the load balancer need.
 */
@Configuration(proxyBeanMethods = false)
@Import(OtherRegistriesConfiguration.class)
class ServiceInstancesConfiguration {

  @Bean
  ServiceInstances gossipServiceInstances(
      GossipServices services, ObjectProvider<InstanceSource> others) {
    return new ServiceInstances(services, others.getIfAvailable());
  }
}
