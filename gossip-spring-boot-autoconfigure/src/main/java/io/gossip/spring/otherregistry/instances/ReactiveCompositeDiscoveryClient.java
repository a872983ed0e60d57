package io.gossip.spring.otherregistry.instances;

import java.util.List;
import java.util.function.Supplier;
import org.springframework.cloud.client.discovery.ReactiveDiscoveryClient;
import org.springframework.core.env.Environment;

/**
 * The merging client under the simple name of the class that it replaces. A gateway puts that name
 * into the ids of its routes, by which meters and circuit breakers know them.
 */
class ReactiveCompositeDiscoveryClient extends MergingReactiveDiscoveryClient {

  ReactiveCompositeDiscoveryClient(
      List<ReactiveDiscoveryClient> clients,
      Supplier<OtherInstances> others,
      Environment environment) {
    super(clients, others, new GatewayPaths(environment), new NewRoutes(environment));
  }

  /** Returns the replacement of Spring Cloud's composite. */
  static Object replacing(
      Object composite, Supplier<OtherInstances> others, Environment environment) {
    var original =
        (org.springframework.cloud.client.discovery.composite.reactive
                .ReactiveCompositeDiscoveryClient)
            composite;
    return new ReactiveCompositeDiscoveryClient(
        original.getDiscoveryClients(), others, environment);
  }
}
