package io.gossip.spring.otherregistry.instances;

import io.gossip.spring.support.beans.Declarations;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.cloud.client.discovery.composite.reactive.ReactiveCompositeDiscoveryClient;
import org.springframework.core.env.Environment;

/**
 * Replaces Spring Cloud's reactive composite, as {@link MergedDiscoveryClients} does with the
 * blocking one.
 */
public final class MergedReactiveDiscoveryClients implements BeanPostProcessor {

  private final Declarations declarations;
  private final ObjectProvider<OtherInstances> others;
  private final Environment environment;

  /**
   * Creates the post-processor.
   *
   * @param others the instances that only other registries know; looked up when they are first
   *     needed
   */
  public MergedReactiveDiscoveryClients(
      Declarations declarations, ObjectProvider<OtherInstances> others, Environment environment) {
    this.declarations = declarations;
    this.others = others;
    this.environment = environment;
  }

  @Override
  public Object postProcessBeforeInitialization(Object bean, String beanName) {
    return bean.getClass() == ReactiveCompositeDiscoveryClient.class
            && declarations.isSpringClouds(beanName)
        ? new io.gossip.spring.otherregistry.instances.ReactiveCompositeDiscoveryClient(
            ((ReactiveCompositeDiscoveryClient) bean).getDiscoveryClients(),
            others::getObject,
            environment)
        : bean;
  }
}
