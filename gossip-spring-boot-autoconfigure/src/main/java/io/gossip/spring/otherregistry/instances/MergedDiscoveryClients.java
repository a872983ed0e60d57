package io.gossip.spring.otherregistry.instances;

import io.gossip.spring.support.beans.Declarations;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.cloud.client.discovery.composite.CompositeDiscoveryClient;

/**
 * Replaces Spring Cloud's composite discovery client by a subclass that shows the members and the
 * instances of other registries, each once. A composite that the application declares stays.
 */
public final class MergedDiscoveryClients implements BeanPostProcessor {

  private final Declarations declarations;
  private final ObjectProvider<OtherInstances> others;

  /**
   * Creates the post-processor.
   *
   * @param others the instances that only other registries know; looked up when they are first
   *     needed
   */
  public MergedDiscoveryClients(Declarations declarations, ObjectProvider<OtherInstances> others) {
    this.declarations = declarations;
    this.others = others;
  }

  /** Runs before the post-processors that wrap a bean in an aspect or in a test's spy. */
  @Override
  public Object postProcessBeforeInitialization(Object bean, String beanName) {
    return bean.getClass() == CompositeDiscoveryClient.class
            && declarations.isSpringClouds(beanName)
        ? new MergingDiscoveryClient(
            ((CompositeDiscoveryClient) bean).getDiscoveryClients(), others::getObject)
        : bean;
  }
}
