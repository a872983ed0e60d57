package io.gossip.spring.autoconfigure;

import io.gossip.spring.aot.BuiltSwitches;
import java.util.stream.Stream;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.actuate.autoconfigure.endpoint.condition.ConditionalOnAvailableEndpoint;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.health.actuate.endpoint.HealthEndpoint;
import org.springframework.boot.health.actuate.endpoint.HealthEndpointGroups;
import org.springframework.boot.health.autoconfigure.actuate.endpoint.HealthEndpointProperties;
import org.springframework.boot.health.registry.HealthContributorRegistry;
import org.springframework.boot.health.registry.ReactiveHealthContributorRegistry;
import org.springframework.cloud.client.loadbalancer.BlockingLoadBalancerInterceptor;
import org.springframework.cloud.client.loadbalancer.RestTemplateCustomizer;
import org.springframework.cloud.commons.util.InetUtils;
import org.springframework.cloud.commons.util.InetUtilsProperties;
import org.springframework.cloud.context.environment.EnvironmentManager;
import org.springframework.cloud.loadbalancer.config.LoadBalancerZoneConfig;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.Environment;

/**
 * Lets an application keep beans with plain names that Spring Cloud or Actuator want too, which
 * would stop the start. Their bean gets another name then. The starter brings both, so this also
 * applies with {@code gossip.enabled=false}.
 */
@AutoConfiguration(
    beforeName = {
      "org.springframework.boot.health.autoconfigure.actuate.endpoint.HealthEndpointAutoConfiguration",
      "org.springframework.cloud.autoconfigure.LifecycleMvcEndpointAutoConfiguration",
      "org.springframework.cloud.client.loadbalancer.LoadBalancerAutoConfiguration",
      "org.springframework.cloud.commons.util.UtilAutoConfiguration",
      "org.springframework.cloud.loadbalancer.config.LoadBalancerAutoConfiguration"
    })
@Import(BuiltSwitches.Registrar.class) // here, because this applies whatever the switches say
public final class GossipBeanNamesAutoConfiguration {

  @Configuration(proxyBeanMethods = false)
  @ConditionalOnClass(
      name = {
        "org.springframework.cloud.client.loadbalancer.RestTemplateCustomizer",
        "org.springframework.web.client.RestTemplate"
      })
  @ConditionalOnBean(name = "restTemplateCustomizer")
  @SuppressWarnings({"removal", "deprecation"}) // RestTemplate, from Spring Framework 7.1 on
  static final class ForRestTemplateCustomizer {

    @Bean
    @ConditionalOnMissingBean
    RestTemplateCustomizer gossipRestTemplateBalancing(
        ObjectProvider<BlockingLoadBalancerInterceptor> balancers) {
      return template ->
          balancers.ifAvailable(balancer ->
              template.setInterceptors(
                  Stream.concat(template.getInterceptors().stream(), Stream.of(balancer))
                      .toList()));
    }
  }

  @Configuration(proxyBeanMethods = false)
  @ConditionalOnClass({HealthEndpoint.class, ConditionalOnAvailableEndpoint.class})
  @ConditionalOnBean(name = "healthEndpoint")
  static final class ForHealthEndpoint {

    @Bean
    @ConditionalOnMissingBean
    @ConditionalOnAvailableEndpoint
    HealthEndpoint gossipRenamedHealthEndpoint(
        HealthContributorRegistry contributors,
        ObjectProvider<ReactiveHealthContributorRegistry> reactive,
        HealthEndpointGroups groups,
        HealthEndpointProperties properties) {
      return new HealthEndpoint(
          contributors,
          reactive.getIfAvailable(),
          groups,
          properties.getLogging().getSlowIndicatorThreshold());
    }
  }

  @Configuration(proxyBeanMethods = false)
  @ConditionalOnClass(LoadBalancerZoneConfig.class)
  @ConditionalOnBean(name = "zoneConfig")
  static final class ForZoneConfig {

    @Bean
    @ConditionalOnMissingBean
    LoadBalancerZoneConfig gossipRenamedZoneConfig(Environment environment) {
      return new LoadBalancerZoneConfig(environment.getProperty("spring.cloud.loadbalancer.zone"));
    }
  }

  @Configuration(proxyBeanMethods = false)
  @ConditionalOnClass(InetUtils.class)
  @ConditionalOnBean(name = "inetUtils")
  static final class ForInetUtils {

    @Bean
    @ConditionalOnMissingBean
    InetUtils gossipRenamedInetUtils(ObjectProvider<InetUtilsProperties> properties) {
      return new InetUtils(properties.getIfAvailable(InetUtilsProperties::new));
    }
  }

  @Configuration(proxyBeanMethods = false)
  @ConditionalOnClass(EnvironmentManager.class)
  @ConditionalOnBean(name = "environmentManager")
  static final class ForEnvironmentManager {

    @Bean
    @ConditionalOnMissingBean
    EnvironmentManager gossipRenamedEnvironmentManager(ConfigurableEnvironment environment) {
      return new EnvironmentManager(environment);
    }
  }
}
