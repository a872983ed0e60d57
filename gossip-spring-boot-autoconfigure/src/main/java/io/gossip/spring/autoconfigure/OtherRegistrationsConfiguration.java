package io.gossip.spring.autoconfigure;

import io.gossip.spring.GossipProperties;
import io.gossip.spring.lifecycle.LocalService;
import io.gossip.spring.otherregistry.registration.ClientHints;
import io.gossip.spring.otherregistry.registration.EveryRegistryEndpoints;
import io.gossip.spring.otherregistry.registration.OtherRegistrations;
import io.gossip.spring.otherregistry.registration.RegistrySettings;
import io.gossip.spring.registry.GossipServiceRegistry;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.actuate.autoconfigure.endpoint.condition.ConditionalOnAvailableEndpoint;
import org.springframework.boot.actuate.endpoint.annotation.Endpoint;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.cloud.client.serviceregistry.ServiceRegistry;
import org.springframework.cloud.client.serviceregistry.endpoint.ServiceRegistryEndpoint;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.ImportRuntimeHints;

/** Keeps the application's registrations in other registries in step with that in the cluster. */
@Configuration(proxyBeanMethods = false)
@ImportRuntimeHints(ClientHints.class)
class OtherRegistrationsConfiguration {

  @Bean
  OtherRegistrations gossipOtherRegistrations(
      ApplicationContext context,
      LocalService service,
      RegistrySettings settings,
      GossipProperties properties) {
    return OtherRegistrations.of(context, service, settings, properties.status());
  }

  /** For applications that have the endpoint {@code serviceregistry}. */
  @Configuration(proxyBeanMethods = false)
  @ConditionalOnClass({Endpoint.class, ConditionalOnAvailableEndpoint.class})
  @ConditionalOnAvailableEndpoint(ServiceRegistryEndpoint.class)
  static class EndpointConfiguration {

    @Bean
    static EveryRegistryEndpoints gossipEveryRegistryEndpoints(
        ObjectProvider<ServiceRegistry<?>> registries,
        ObjectProvider<GossipServiceRegistry> ours,
        ObjectProvider<OtherRegistrations> others) {
      return new EveryRegistryEndpoints(registries, ours, others);
    }
  }
}
