package io.gossip.spring.loadbalancer;

import io.gossip.spring.autoconfigure.GossipAutoConfiguration;
import io.gossip.spring.autoconfigure.GossipDiscoveryClientAutoConfiguration;
import io.gossip.spring.autoconfigure.GossipLoadBalancerAutoConfiguration;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.discovery.composite.CompositeDiscoveryClientAutoConfiguration;
import org.springframework.cloud.client.loadbalancer.reactive.LoadBalancerBeanPostProcessorAutoConfiguration;
import org.springframework.cloud.client.loadbalancer.reactive.ReactorLoadBalancerClientAutoConfiguration;
import org.springframework.cloud.loadbalancer.annotation.LoadBalancerClientSpecification;
import org.springframework.cloud.loadbalancer.config.LoadBalancerAutoConfiguration;
import org.springframework.cloud.loadbalancer.config.LoadBalancerCacheAutoConfiguration;
import org.springframework.cloud.loadbalancer.core.ServiceInstanceListSupplier;
import org.springframework.cloud.loadbalancer.support.LoadBalancerClientFactory;
import org.springframework.context.ApplicationContext;

/** An application with a node and Spring Cloud's load balancer, which calls the service stock. */
public final class Caller {

  private Caller() {}

  /** Returns the application, with these configurations for the load balancer of stock. */
  public static ApplicationContextRunner with(Class<?>... configurations) {
    return with("stock", configurations);
  }

  static ApplicationContextRunner with(String name, Class<?>... configurations) {
    return new ApplicationContextRunner()
        .withConfiguration(
            AutoConfigurations.of(
                GossipAutoConfiguration.class,
                GossipDiscoveryClientAutoConfiguration.class,
                GossipLoadBalancerAutoConfiguration.class,
                CompositeDiscoveryClientAutoConfiguration.class,
                LoadBalancerAutoConfiguration.class,
                LoadBalancerCacheAutoConfiguration.class,
                LoadBalancerBeanPostProcessorAutoConfiguration.class,
                ReactorLoadBalancerClientAutoConfiguration.class))
        .withBean(
            LoadBalancerClientSpecification.class,
            () -> new LoadBalancerClientSpecification(name, configurations))
        .withPropertyValues(
            "gossip.cluster-name=test-" + UUID.randomUUID(),
            "gossip.bind.host=127.0.0.1",
            "gossip.bind.port=0",
            "spring.cloud.loadbalancer.retry.enabled=false");
  }

  /** Returns a bean of the load balancer's context for stock. */
  public static <T> T bean(ApplicationContext context, Class<T> type) {
    return Objects.requireNonNull(
        context.getBean(LoadBalancerClientFactory.class).getInstance("stock", type),
        type.getName());
  }

  /** Returns the instances among which the load balancer chooses. */
  public static List<ServiceInstance> listed(ApplicationContext context) {
    return Objects.requireNonNull(
        bean(context, ServiceInstanceListSupplier.class).get().blockFirst());
  }
}
