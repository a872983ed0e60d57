package io.gossip.spring.loadbalancer;

import io.gossip.spring.support.beans.Declarations;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.cloud.loadbalancer.core.DelegatingServiceInstanceListSupplier;
import org.springframework.cloud.loadbalancer.core.ServiceInstanceListSupplier;

/**
 * Replaces a list that contains only the instances of one registry, such as ZooKeeper's, by the
 * list of all instances. A list that the application defines stays.
 */
final class OneRegistryLists implements BeanPostProcessor {

  private static final String LIBRARIES = "org.springframework.cloud.";
  private static final String LOAD_BALANCER = LIBRARIES + "loadbalancer.";

  private final Declarations declarations;
  private final Supplier<@Nullable ServiceInstanceListSupplier> all;

  /**
   * Creates the post-processor.
   *
   * @param all called when there is a list to replace; returns the list of all instances, or {@code
   *     null} to replace nothing
   */
  OneRegistryLists(Declarations declarations, Supplier<@Nullable ServiceInstanceListSupplier> all) {
    this.declarations = declarations;
    this.all = all;
  }

  @Override
  public Object postProcessAfterInitialization(Object bean, String beanName) {
    if (bean instanceof ServiceInstanceListSupplier one
        && declarations.isSpringClouds(beanName)
        && !declarations.isLoadBalancers(beanName)
        && isOfARegistry(one)) {
      ServiceInstanceListSupplier list = all.get();
      return list == null ? bean : list;
    }
    return bean;
  }

  /**
   * Returns whether the list, or one on which it is based, comes neither from the load balancer nor
   * from the application.
   */
  private static boolean isOfARegistry(ServiceInstanceListSupplier list) {
    String type = list.getClass().getName();
    return (type.startsWith(LIBRARIES) && !type.startsWith(LOAD_BALANCER))
        || (list instanceof DelegatingServiceInstanceListSupplier outer
            && isOfARegistry(outer.getDelegate()));
  }
}
