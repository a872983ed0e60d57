package io.gossip.spring.otherregistry.registration;

import io.gossip.spring.registry.GossipServiceRegistry;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.cloud.client.serviceregistry.ServiceRegistry;
import org.springframework.cloud.client.serviceregistry.endpoint.ServiceRegistryEndpoint;

/**
 * Makes the endpoint {@code serviceregistry} set the status in the cluster, too, if the endpoint
 * belongs to another registry.
 */
public final class EveryRegistryEndpoints implements BeanPostProcessor {

  private final ObjectProvider<ServiceRegistry<?>> registries;
  private final ObjectProvider<GossipServiceRegistry> ours;
  private final ObjectProvider<OtherRegistrations> others;

  /** Creates the post-processor. The beans are looked up if there is such an endpoint. */
  public EveryRegistryEndpoints(
      ObjectProvider<ServiceRegistry<?>> registries,
      ObjectProvider<GossipServiceRegistry> ours,
      ObjectProvider<OtherRegistrations> others) {
    this.registries = registries;
    this.ours = ours;
    this.others = others;
  }

  @Override
  public Object postProcessAfterInitialization(Object bean, String beanName) {
    return bean.getClass() == ServiceRegistryEndpoint.class && registries.stream().count() > 1
        ? new EveryRegistryEndpoint(
            (ServiceRegistryEndpoint) bean, ours.getObject(), others.getObject())
        : bean;
  }
}
