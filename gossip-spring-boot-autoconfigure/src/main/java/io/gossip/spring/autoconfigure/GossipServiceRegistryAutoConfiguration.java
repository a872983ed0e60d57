package io.gossip.spring.autoconfigure;

import io.gossip.GossipNode;
import io.gossip.spring.lifecycle.LocalService;
import io.gossip.spring.registry.GossipAutoServiceRegistration;
import io.gossip.spring.registry.GossipRegistration;
import io.gossip.spring.registry.GossipServiceRegistry;
import io.gossip.spring.registry.NoAutoServiceRegistration;
import io.gossip.spring.registry.RegistrationEvents;
import io.gossip.spring.registry.RegistrationFollower;
import io.gossip.spring.registry.RegistryEndpointWrites;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.actuate.autoconfigure.endpoint.condition.ConditionalOnAvailableEndpoint;
import org.springframework.boot.actuate.endpoint.OperationFilter;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.cloud.client.serviceregistry.AutoServiceRegistrationAutoConfiguration;
import org.springframework.cloud.client.serviceregistry.RegistrationLifecycle;
import org.springframework.cloud.client.serviceregistry.ServiceRegistry;
import org.springframework.cloud.client.serviceregistry.ServiceRegistryAutoConfiguration;
import org.springframework.cloud.client.serviceregistry.endpoint.ServiceRegistryEndpoint;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Fallback;
import org.springframework.context.annotation.Import;

/**
 * The application's service in Spring Cloud's service registry. The beans are fallbacks: with
 * another registry on the class path, the application starts, and its registry endpoint shows the
 * other registry.
 */
@AutoConfiguration(
    after = {GossipAutoConfiguration.class, AutoServiceRegistrationAutoConfiguration.class},
    before = ServiceRegistryAutoConfiguration.class)
@ConditionalOnClass(ServiceRegistry.class)
@ConditionalOnBean(GossipNode.class)
@Import(OtherRegistrationsConfiguration.class)
public final class GossipServiceRegistryAutoConfiguration {

  private static final String SWITCH = "spring.cloud.service-registry.auto-registration.enabled";

  @Bean
  @Fallback
  @ConditionalOnMissingBean
  GossipServiceRegistry gossipServiceRegistry(LocalService service) {
    return new GossipServiceRegistry(service);
  }

  @Bean
  @Fallback
  @ConditionalOnMissingBean
  GossipRegistration gossipRegistration(LocalService service) {
    return new GossipRegistration(service);
  }

  @Bean
  @Fallback
  @ConditionalOnMissingBean
  @ConditionalOnBooleanProperty(name = SWITCH, matchIfMissing = true)
  GossipAutoServiceRegistration gossipAutoServiceRegistration(
      GossipServiceRegistry registry,
      GossipRegistration registration,
      LocalService service,
      ApplicationContext context,
      ObjectProvider<RegistrationLifecycle<GossipRegistration>> lifecycles,
      ObjectProvider<RegistrationFollower> followers) {
    return new GossipAutoServiceRegistration(
        registry,
        registration,
        service,
        new RegistrationEvents(context, registration),
        lifecycles.orderedStream().toList(),
        followers.orderedStream().toList());
  }

  @Bean
  @ConditionalOnBooleanProperty(name = SWITCH, havingValue = false)
  NoAutoServiceRegistration gossipNoAutoServiceRegistration(
      GossipRegistration registration, ApplicationContext context) {
    return new NoAutoServiceRegistration(new RegistrationEvents(context, registration));
  }

  /** For applications that have the endpoint {@code serviceregistry}. */
  @Configuration(proxyBeanMethods = false)
  @ConditionalOnClass({OperationFilter.class, ConditionalOnAvailableEndpoint.class})
  @ConditionalOnAvailableEndpoint(ServiceRegistryEndpoint.class)
  static class EndpointConfiguration {

    @Bean
    RegistryEndpointWrites gossipRegistryEndpointWrites(ApplicationContext context) {
      return new RegistryEndpointWrites(
          context.getEnvironment(),
          () -> context.getBeanNamesForType(ServiceRegistry.class, true, false).length > 1);
    }
  }
}
