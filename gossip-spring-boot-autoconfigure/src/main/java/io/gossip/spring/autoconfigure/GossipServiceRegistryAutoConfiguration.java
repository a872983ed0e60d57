package io.gossip.spring.autoconfigure;

import io.gossip.GossipNode;
import io.gossip.spring.GossipProperties;
import io.gossip.spring.lifecycle.LocalService;
import io.gossip.spring.registry.EurekaInstance;
import io.gossip.spring.registry.EurekaServerView;
import io.gossip.spring.registry.EurekaStatus;
import io.gossip.spring.registry.EveryRegistryEndpoints;
import io.gossip.spring.registry.GossipAutoServiceRegistration;
import io.gossip.spring.registry.GossipRegistration;
import io.gossip.spring.registry.GossipServiceRegistry;
import io.gossip.spring.registry.Inheritance;
import io.gossip.spring.registry.NoAutoServiceRegistration;
import io.gossip.spring.registry.OtherRegistrations;
import io.gossip.spring.registry.RegistrationEvents;
import io.gossip.spring.registry.RegistrySettings;
import io.gossip.spring.registry.RunnerWait;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.actuate.endpoint.annotation.Endpoint;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.cloud.client.serviceregistry.AutoServiceRegistrationAutoConfiguration;
import org.springframework.cloud.client.serviceregistry.RegistrationLifecycle;
import org.springframework.cloud.client.serviceregistry.ServiceRegistry;
import org.springframework.cloud.client.serviceregistry.ServiceRegistryAutoConfiguration;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Fallback;
import org.springframework.context.annotation.ImportRuntimeHints;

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
@ImportRuntimeHints(EurekaInstance.Hints.class)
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
      OtherRegistrations others) {
    return new GossipAutoServiceRegistration(
        registry,
        registration,
        service,
        new RegistrationEvents(context, registration),
        lifecycles.orderedStream().toList(),
        others);
  }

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

  @Bean
  @ConditionalOnBooleanProperty(name = SWITCH, havingValue = false)
  NoAutoServiceRegistration gossipNoAutoServiceRegistration(
      GossipRegistration registration, ApplicationContext context) {
    return new NoAutoServiceRegistration(new RegistrationEvents(context, registration));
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
