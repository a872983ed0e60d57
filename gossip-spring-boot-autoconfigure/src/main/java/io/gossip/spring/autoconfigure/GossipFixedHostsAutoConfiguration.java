package io.gossip.spring.autoconfigure;

import io.gossip.spring.loadbalancer.clients.BaseUrls;
import io.gossip.spring.loadbalancer.clients.FeignCalls;
import io.gossip.spring.loadbalancer.clients.RestClientGroups;
import io.gossip.spring.loadbalancer.clients.WebClientGroups;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.AutoConfigureOrder;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.ImportRuntimeHints;
import org.springframework.core.Ordered;

/**
 * Lets HTTP interfaces and Feign go on calling fixed hosts. The starter brings the load balancer
 * that would take these calls, so this also applies with {@code gossip.enabled=false}.
 */
@AutoConfiguration
@AutoConfigureOrder(Ordered.LOWEST_PRECEDENCE)
@ConditionalOnClass(
    name = "org.springframework.cloud.loadbalancer.support.LoadBalancerClientFactory")
public final class GossipFixedHostsAutoConfiguration {

  @Configuration(proxyBeanMethods = false)
  @ConditionalOnClass(
      name =
          "org.springframework.boot.http.client.autoconfigure.service.HttpServiceClientProperties")
  @ConditionalOnBean(type = "org.springframework.web.service.registry.HttpServiceProxyRegistry")
  @ImportRuntimeHints(BaseUrls.Hints.class)
  static class HttpInterfacesConfiguration {

    @Bean
    static RestClientGroups gossipRestClientGroups(ConfigurableListableBeanFactory beans) {
      return new RestClientGroups(beans);
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(name = "org.springframework.web.reactive.function.client.WebClient")
    static class WebClientConfiguration {

      @Bean
      static WebClientGroups gossipWebClientGroups(ConfigurableListableBeanFactory beans) {
        return new WebClientGroups(beans);
      }
    }
  }

  /** Applies if the starter's load balancing is off, which otherwise has such a bean. */
  @Configuration(proxyBeanMethods = false)
  @ConditionalOnClass(name = "feign.Client")
  @ConditionalOnMissingBean(FeignCalls.class)
  @ImportRuntimeHints(FeignCalls.Hints.class)
  static class FeignConfiguration {

    @Bean
    static FeignCalls gossipFeignHosts(ConfigurableListableBeanFactory beans) {
      return new FeignCalls(beans, /* watchesCalls= */ false);
    }
  }
}
