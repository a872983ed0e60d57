package io.gossip.spring.loadbalancer;

import io.gossip.spring.GossipProperties;
import io.gossip.spring.support.beans.Declarations;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.cloud.loadbalancer.core.RandomLoadBalancer;
import org.springframework.cloud.loadbalancer.core.ReactorServiceInstanceLoadBalancer;
import org.springframework.cloud.loadbalancer.core.RoundRobinLoadBalancer;
import org.springframework.cloud.loadbalancer.core.ServiceInstanceListSupplier;
import org.springframework.cloud.loadbalancer.support.LoadBalancerClientFactory;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.PriorityOrdered;

/**
 * Replaces Spring Cloud's default load balancer of a service. A load balancer that the application
 * defines stays. A conditional bean would depend on the order of the default configurations.
 */
final class DefaultBalancer implements BeanPostProcessor, PriorityOrdered {

  private final ConfigurableApplicationContext context;

  DefaultBalancer(ConfigurableApplicationContext context) {
    this.context = context;
  }

  /** Returns the first place, so that the application's post-processors wrap the replacement. */
  @Override
  public int getOrder() {
    return HIGHEST_PRECEDENCE;
  }

  @Override
  public Object postProcessBeforeInitialization(Object bean, String beanName) {
    if (!(bean instanceof ReactorServiceInstanceLoadBalancer)) {
      return bean;
    }
    String service =
        context.getEnvironment().getRequiredProperty(LoadBalancerClientFactory.PROPERTY_NAME);
    if (!new Declarations(context.getBeanFactory()).isLoadBalancers(beanName)) {
      if (bean.getClass() == RoundRobinLoadBalancer.class
          || bean.getClass() == RandomLoadBalancer.class) {
        context.getBean(InstanceChoices.class).of(service).avoidInLists();
      }
      return bean;
    }
    GossipProperties.Strategy strategy =
        context.getBean(GossipProperties.class).loadbalancer().strategy();
    return new GossipLoadBalancer(
        service,
        context.getBeanProvider(ServiceInstanceListSupplier.class),
        context.getBean(InstanceChoices.class).of(service),
        strategy == GossipProperties.Strategy.LEAST_BUSY
            ? context.getBean(Balancing.class).leastBusy()
            : null);
  }
}
