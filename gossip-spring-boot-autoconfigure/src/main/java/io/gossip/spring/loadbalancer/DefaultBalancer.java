package io.gossip.spring.loadbalancer;

import io.gossip.spring.GossipProperties;
import io.gossip.spring.beans.Declarations;
import io.gossip.spring.calls.LeastBusy;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.cloud.loadbalancer.core.NoopServiceInstanceListSupplier;
import org.springframework.cloud.loadbalancer.core.ReactorServiceInstanceLoadBalancer;
import org.springframework.cloud.loadbalancer.core.ServiceInstanceListSupplier;
import org.springframework.cloud.loadbalancer.support.LoadBalancerClientFactory;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.util.function.SingletonSupplier;

/**
 * Replaces Spring Cloud's default load balancer of a service if the strategy is {@code least-busy}.
 * A load balancer that the application defines stays. A conditional bean would depend on the order
 * of the default configurations, and be fixed in an application that is built ahead of time.
 */
final class DefaultBalancer implements BeanPostProcessor {

  private final ConfigurableApplicationContext context;

  DefaultBalancer(ConfigurableApplicationContext context) {
    this.context = context;
  }

  @Override
  public Object postProcessAfterInitialization(Object bean, String beanName) {
    if (!(bean instanceof ReactorServiceInstanceLoadBalancer)
        || !new Declarations(context.getBeanFactory()).isLoadBalancers(beanName)
        || context.getBean(GossipProperties.class).loadbalancer().strategy()
            != GossipProperties.Strategy.LEAST_BUSY) {
      return bean;
    }
    return new LeastBusyLoadBalancer(
        context.getEnvironment().getRequiredProperty(LoadBalancerClientFactory.PROPERTY_NAME),
        SingletonSupplier.of(
                () ->
                    context
                        .getBeanProvider(ServiceInstanceListSupplier.class)
                        .getIfAvailable(NoopServiceInstanceListSupplier::new))
            ::obtain,
        context.getBean(LeastBusy.class),
        context.getBean(CallTracker.class));
  }
}
