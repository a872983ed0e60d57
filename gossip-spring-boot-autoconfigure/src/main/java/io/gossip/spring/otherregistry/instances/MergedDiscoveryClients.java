package io.gossip.spring.otherregistry.instances;

import io.gossip.spring.support.beans.Declarations;
import java.util.function.Supplier;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.cloud.client.discovery.composite.CompositeDiscoveryClient;
import org.springframework.core.env.Environment;

/**
 * Replaces Spring Cloud's composite discovery clients by subclasses that show the members and the
 * instances of other registries, each once. A composite that the application declares stays.
 *
 * @param others the instances that only other registries know; asked for when they are first needed
 */
public record MergedDiscoveryClients(
    Declarations declarations, Supplier<OtherInstances> others, Environment environment)
    implements BeanPostProcessor {

  /** Named, because the class needs Reactor. */
  private static final String REACTIVE =
      "org.springframework.cloud.client.discovery.composite.reactive.ReactiveCompositeDiscoveryClient";

  /** Runs before the post-processors that wrap a bean in an aspect or in a test's spy. */
  @Override
  public Object postProcessBeforeInitialization(Object bean, String beanName) {
    if (bean.getClass() == CompositeDiscoveryClient.class
        && declarations.isSpringClouds(beanName)) {
      return new MergingDiscoveryClient(
          ((CompositeDiscoveryClient) bean).getDiscoveryClients(), others);
    }
    return bean.getClass().getName().equals(REACTIVE) && declarations.isSpringClouds(beanName)
        ? ReactiveCompositeDiscoveryClient.replacing(bean, others, environment)
        : bean;
  }
}
