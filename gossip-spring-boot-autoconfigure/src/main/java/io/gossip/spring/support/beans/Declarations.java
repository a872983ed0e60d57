package io.gossip.spring.support.beans;

import java.lang.reflect.Method;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.RootBeanDefinition;

/**
 * Tells who has declared a bean. Its class does not tell that, because an application may declare
 * beans of Spring Cloud's classes. Only Spring Cloud's own beans may be replaced.
 */
public record Declarations(ConfigurableListableBeanFactory beans) {

  /** Returns whether a project of Spring Cloud has declared this bean, which has been created. */
  public boolean isSpringClouds(String beanName) {
    return isDeclaredIn(beanName, "org.springframework.cloud.");
  }

  /** Returns whether the load balancer has declared this bean, which has been created. */
  public boolean isLoadBalancers(String beanName) {
    return isDeclaredIn(beanName, "org.springframework.cloud.loadbalancer.");
  }

  private boolean isDeclaredIn(String beanName, String packages) {
    Method factory =
        beans.containsBeanDefinition(beanName)
                && beans.getMergedBeanDefinition(beanName) instanceof RootBeanDefinition definition
            ? definition.getResolvedFactoryMethod()
            : null;
    return factory != null && factory.getDeclaringClass().getName().startsWith(packages);
  }
}
