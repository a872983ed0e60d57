package io.gossip.spring.autoconfigure;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingClass;
import org.springframework.boot.context.properties.ConfigurationPropertiesBindHandlerAdvisor;
import org.springframework.boot.context.properties.bind.AbstractBindHandler;
import org.springframework.boot.context.properties.bind.BindContext;
import org.springframework.boot.context.properties.bind.BindHandler;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.context.annotation.Bean;

/**
 * Lets an application without spring-web bind the properties of Spring Cloud's load balancer. One
 * group of them has a type of spring-web. Spring inspects it, and fails, as soon as any property
 * source does not list its names. The starter brings the load balancer, so this also applies with
 * {@code gossip.enabled=false}.
 */
@AutoConfiguration
@ConditionalOnClass(name = GossipWithoutWebAutoConfiguration.GROUP)
@ConditionalOnMissingClass("org.springframework.http.MediaType")
public final class GossipWithoutWebAutoConfiguration {

  static final String GROUP =
      "org.springframework.cloud.client.loadbalancer.LoadBalancerProperties$ApiVersion";

  @Bean
  static ConfigurationPropertiesBindHandlerAdvisor gossipApiVersionSkipper() {
    return Skipper::new;
  }

  private static final class Skipper extends AbstractBindHandler {

    Skipper(BindHandler parent) {
      super(parent);
    }

    @Override
    public <T> @Nullable Bindable<T> onStart(
        ConfigurationPropertyName name, Bindable<T> target, BindContext context) {
      boolean isGroup = target.getType().toClass().getName().equals(GROUP);
      return isGroup ? null : super.onStart(name, target, context);
    }
  }
}
