package io.gossip.spring.autoconfigure;

import java.util.stream.Stream;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.cloud.client.loadbalancer.BlockingLoadBalancerInterceptor;
import org.springframework.cloud.client.loadbalancer.RestTemplateCustomizer;
import org.springframework.context.annotation.Bean;

/**
 * Lets an application have a bean {@code restTemplateCustomizer}, the usual name for Spring Boot's
 * type. Spring Cloud wants this name for a type of its own, which would stop the start. The starter
 * brings Spring Cloud, so this also applies with {@code gossip.enabled=false}.
 */
@AutoConfiguration(
    beforeName = "org.springframework.cloud.client.loadbalancer.LoadBalancerAutoConfiguration")
@ConditionalOnClass(
    name = {
      "org.springframework.cloud.client.loadbalancer.RestTemplateCustomizer",
      "org.springframework.web.client.RestTemplate"
    })
@ConditionalOnBean(name = "restTemplateCustomizer")
@SuppressWarnings({"removal", "deprecation"}) // RestTemplate, from Spring Framework 7.1 on
public final class GossipBeanNamesAutoConfiguration {

  @Bean
  @ConditionalOnMissingBean
  RestTemplateCustomizer gossipRestTemplateBalancing(
      ObjectProvider<BlockingLoadBalancerInterceptor> balancers) {
    return template ->
        balancers.ifAvailable(
            balancer ->
                template.setInterceptors(
                    Stream.concat(template.getInterceptors().stream(), Stream.of(balancer))
                        .toList()));
  }
}
