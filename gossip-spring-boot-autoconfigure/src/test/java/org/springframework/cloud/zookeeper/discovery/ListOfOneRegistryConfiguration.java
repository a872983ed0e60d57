package org.springframework.cloud.zookeeper.discovery;

import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.cloud.loadbalancer.core.RetryAwareServiceInstanceListSupplier;
import org.springframework.cloud.loadbalancer.core.ServiceInstanceListSupplier;
import org.springframework.context.annotation.Bean;

/** Stands for the configuration with which ZooKeeper's client sets up the load balancer. */
public final class ListOfOneRegistryConfiguration {

  @Bean
  @ConditionalOnMissingBean
  ServiceInstanceListSupplier zookeeperList() {
    return new RetryAwareServiceInstanceListSupplier(new ListOfOneRegistry());
  }
}
