package caching;

import org.springframework.cloud.loadbalancer.core.ServiceInstanceListSupplier;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;

/** The load balancer's configuration for one service. */
class OwnList {

  @Bean
  ServiceInstanceListSupplier instances(ConfigurableApplicationContext context) {
    return ServiceInstanceListSupplier.builder()
        .withBlockingDiscoveryClient()
        .withCaching()
        .build(context);
  }
}
