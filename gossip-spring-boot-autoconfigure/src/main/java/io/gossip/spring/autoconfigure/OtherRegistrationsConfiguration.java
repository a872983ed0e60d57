package io.gossip.spring.autoconfigure;

import io.gossip.spring.GossipProperties;
import io.gossip.spring.lifecycle.LocalService;
import io.gossip.spring.otherregistry.registration.ClientHints;
import io.gossip.spring.otherregistry.registration.EurekaServerView;
import io.gossip.spring.otherregistry.registration.EurekaStatus;
import io.gossip.spring.otherregistry.registration.EveryRegistryEndpoints;
import io.gossip.spring.otherregistry.registration.Inheritance;
import io.gossip.spring.otherregistry.registration.OtherRegistrations;
import io.gossip.spring.otherregistry.registration.RegistrySettings;
import io.gossip.spring.otherregistry.registration.RunnerWait;
import io.gossip.spring.registry.GossipServiceRegistry;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.actuate.endpoint.annotation.Endpoint;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.cloud.client.serviceregistry.ServiceRegistry;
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
    EurekaServerView server = new EurekaServerView();
    EurekaStatus eureka = new EurekaStatus(service, properties.status(), server);
    return new OtherRegistrations(
        context,
        service,
        settings,
        new Inheritance(service, settings, context.getEnvironment(), server),
        eureka,
        new RunnerWait(service, settings, eureka));
  }

  /** For applications with endpoints. */
  @Configuration(proxyBeanMethods = false)
  @ConditionalOnClass(Endpoint.class)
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
