package io.gossip.spring.loadbalancer;

import io.gossip.spring.GossipProperties;
import io.gossip.spring.calls.LeastBusy;
import java.lang.reflect.Method;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.cloud.loadbalancer.annotation.LoadBalancerClientConfiguration;
import org.springframework.cloud.loadbalancer.core.NoopServiceInstanceListSupplier;
import org.springframework.cloud.loadbalancer.core.ReactorServiceInstanceLoadBalancer;
import org.springframework.cloud.loadbalancer.core.ServiceInstanceListSupplier;
import org.springframework.cloud.loadbalancer.support.LoadBalancerClientFactory;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.Ordered;
import org.springframework.util.function.SingletonSupplier;

/**
 * Replaces Spring Cloud's default load balancer of a service if the strategy is {@code least-busy}.
 * A load balancer that the application defines stays. A conditional bean would depend on the order
 * of the default configurations, and be fixed in an application that is built ahead of time.
 */
final class DefaultBalancer implements BeanPostProcessor, Ordered {

  private final ConfigurableApplicationContext context;

  DefaultBalancer(ConfigurableApplicationContext context) {
    this.context = context;
  }

  @Override
  public int getOrder() {
    return 0; // before CancelledCalls wraps the load balancer
  }

  @Override
  public Object postProcessAfterInitialization(Object bean, String beanName) {
    if (!(bean instanceof ReactorServiceInstanceLoadBalancer)
        || !isSpringClouds(beanName)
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

  private boolean isSpringClouds(String beanName) {
    Method factory =
        context.containsBeanDefinition(beanName)
                && context.getBeanFactory().getMergedBeanDefinition(beanName)
                    instanceof RootBeanDefinition definition
            ? definition.getResolvedFactoryMethod()
            : null;
    return factory != null && factory.getDeclaringClass() == LoadBalancerClientConfiguration.class;
  }
}
