package io.gossip.spring.loadbalancer;

import java.util.List;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.beans.factory.support.BeanDefinitionRegistryPostProcessor;
import org.springframework.cloud.loadbalancer.annotation.LoadBalancerClientConfiguration;
import org.springframework.core.PriorityOrdered;

/**
 * Puts the starter's configuration of a service after those of the application, and before Spring
 * Cloud's. Default configurations are registered in hash order, so a list of the application with
 * {@code @ConditionalOnMissingBean} would otherwise back off in some applications.
 */
public final class ConfigurationOrder
    implements BeanDefinitionRegistryPostProcessor, PriorityOrdered {

  @Override
  public void postProcessBeanDefinitionRegistry(BeanDefinitionRegistry registry) {
    for (Class<?> last :
        List.of(
            GossipLoadBalancerClientConfiguration.class, LoadBalancerClientConfiguration.class)) {
      for (String name : registry.getBeanDefinitionNames()) {
        BeanDefinition definition = registry.getBeanDefinition(name);
        if (last.getName().equals(definition.getBeanClassName())) {
          registry.removeBeanDefinition(name);
          registry.registerBeanDefinition(name, definition);
        }
      }
    }
  }

  @Override
  public int getOrder() {
    return 0; // before the configurations are read
  }
}
