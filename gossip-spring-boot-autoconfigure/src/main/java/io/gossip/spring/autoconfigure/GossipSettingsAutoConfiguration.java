package io.gossip.spring.autoconfigure;

import io.gossip.GossipNode;
import io.gossip.spring.GossipNodeCustomizer;
import io.gossip.spring.actuate.ShownValues;
import io.gossip.spring.settings.CloudRefresh;
import io.gossip.spring.settings.ClusterSettings;
import io.gossip.spring.settings.EnvironmentReads;
import io.gossip.spring.settings.GossipSettingsEndpoint;
import io.gossip.spring.settings.GossipSettingsProperties;
import io.gossip.spring.settings.SettingsAuthority;
import io.gossip.spring.settings.SettingsHints;
import io.gossip.spring.settings.SettingsMeters;
import io.gossip.spring.settings.SettingsPostProcessor;
import io.gossip.spring.settings.SettingsService;
import io.gossip.spring.settings.SettingsStart;
import io.gossip.spring.settings.SettingsWebExtension;
import io.micrometer.core.instrument.binder.MeterBinder;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.boot.actuate.autoconfigure.endpoint.condition.ConditionalOnAvailableEndpoint;
import org.springframework.boot.actuate.autoconfigure.endpoint.expose.EndpointExposure;
import org.springframework.boot.actuate.endpoint.annotation.Endpoint;
import org.springframework.boot.actuate.endpoint.invoke.OperationInvokerAdvisor;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.SearchStrategy;
import org.springframework.boot.context.properties.ConfigurationPropertiesBindHandlerAdvisor;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.ssl.SslBundles;
import org.springframework.cloud.context.environment.EnvironmentChangeEvent;
import org.springframework.cloud.logging.LoggingRebinder;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.ImportRuntimeHints;
import org.springframework.context.annotation.Lazy;
import org.springframework.context.annotation.Role;

/**
 * The bean {@link ClusterSettings}, the binding of settings, their file and their endpoint. Without
 * a node, settings stay in this application.
 */
@AutoConfiguration(after = GossipAutoConfiguration.class)
@ConditionalOnClass(GossipNode.class)
@EnableConfigurationProperties(GossipSettingsProperties.class)
@ImportRuntimeHints(SettingsHints.class)
public final class GossipSettingsAutoConfiguration {

  @Bean
  @Role(BeanDefinition.ROLE_INFRASTRUCTURE)
  static SettingsStart gossipSettingsStart(ConfigurableApplicationContext context) {
    ApplicationContext parent = context.getParent();
    if (parent != null && !context.containsLocalBean("gossipSettingsService")) {
      return new SettingsStart(context, parent.getBean(SettingsStart.class));
    }
    return SettingsStart.of(context);
  }

  @Bean
  @IfSet("gossip.settings.keys")
  static SettingsPostProcessor gossipSettingsPostProcessor(ConfigurableApplicationContext context) {
    // By name, because a search by type would make Spring ask the factory beans too early.
    return new SettingsPostProcessor(
        context.getBean("gossipSettingsStart", SettingsStart.class), context.getBeanFactory());
  }

  @Bean
  @IfSet("gossip.settings.keys")
  @Role(BeanDefinition.ROLE_INFRASTRUCTURE)
  static ConfigurationPropertiesBindHandlerAdvisor gossipSettingsBindHandlers(
      ApplicationContext context) {
    return context.getBean("gossipSettingsStart", SettingsStart.class)::watching;
  }

  /** Also without keys: each member passes settings on, and must check them first. */
  @Bean
  GossipNodeCustomizer gossipSettingsAuthority(
      GossipSettingsProperties properties, ObjectProvider<SslBundles> bundles) {
    return SettingsAuthority.of(properties, bundles::getIfAvailable);
  }

  @Bean
  @Conditional(OnNotServedByParent.class)
  SettingsService gossipSettingsService(ObjectProvider<GossipNode> nodes, SettingsStart start) {
    return new SettingsService(nodes.getIfAvailable(), start);
  }

  @Bean
  @ConditionalOnBean(value = SettingsService.class, search = SearchStrategy.CURRENT)
  @ConditionalOnMissingBean(search = SearchStrategy.CURRENT)
  @Lazy
  ClusterSettings gossipClusterSettings(SettingsService service) {
    service.firstUse().note();
    return service.settings();
  }

  /** For applications whose environment can be refreshed. */
  @Configuration(proxyBeanMethods = false)
  @ConditionalOnClass(EnvironmentChangeEvent.class)
  static class RefreshConfiguration {

    @Bean
    CloudRefresh.Before gossipSettingsBeforeRefresh(SettingsStart start) {
      return new CloudRefresh.Before(start);
    }

    @Bean
    @IfSet("gossip.settings.keys")
    @Lazy(false)
    CloudRefresh.AfterLevels gossipSettingsAfterLogLevels(
        SettingsStart start, ObjectProvider<LoggingRebinder> rebinders) {
      rebinders.getIfUnique(); // listeners without an order are called in that of their creation
      return new CloudRefresh.AfterLevels(start);
    }
  }

  /** For applications with endpoints. */
  @Configuration(proxyBeanMethods = false)
  @ConditionalOnClass({Endpoint.class, ConditionalOnAvailableEndpoint.class})
  @ConditionalOnAvailableEndpoint(GossipSettingsEndpoint.class)
  static class EndpointConfiguration {

    @Bean
    @ConditionalOnMissingBean
    GossipSettingsEndpoint gossipSettingsEndpoint(
        SettingsService service, ApplicationContext context) {
      return new GossipSettingsEndpoint(service, ShownValues.at("gossipsettings", context));
    }

    @Bean
    @ConditionalOnBean(value = GossipSettingsEndpoint.class, search = SearchStrategy.CURRENT)
    @ConditionalOnAvailableEndpoint(exposure = EndpointExposure.WEB)
    SettingsWebExtension gossipSettingsWebExtension(GossipSettingsEndpoint endpoint) {
      return new SettingsWebExtension(endpoint);
    }
  }

  /** For applications with settings and endpoints. */
  @Configuration(proxyBeanMethods = false)
  @ConditionalOnClass(OperationInvokerAdvisor.class)
  @IfSet("gossip.settings.keys")
  static class ListingConfiguration {

    /** The endpoint {@code env} resolves all placeholders, which is no use of their keys. */
    @Bean
    OperationInvokerAdvisor gossipSettingsListing() {
      return (id, type, parameters, invoker) ->
          id.toString().equals("env")
              ? call -> EnvironmentReads.listing(() -> invoker.invoke(call))
              : invoker;
    }
  }

  /** For applications with Micrometer. */
  @Configuration(proxyBeanMethods = false)
  @ConditionalOnClass(MeterBinder.class)
  static class MetersConfiguration {

    @Bean
    @ConditionalOnMissingBean
    SettingsMeters gossipSettingsMeters(SettingsService service) {
      return new SettingsMeters(service);
    }
  }
}
