package io.gossip.spring.discovery;

import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.discovery.ReactiveDiscoveryClient;
import reactor.core.publisher.Flux;

/**
 * The reactive discovery client for the services of the cluster. It reads this node's view at each
 * subscription, because some callers keep the publisher and subscribe to it again and again.
 */
public class GossipReactiveDiscoveryClient implements ReactiveDiscoveryClient {

  private final ServiceInstances instances;
  private final boolean includeSuspect;
  private final int order;

  /**
   * Creates a client that reads these instances.
   *
   * @param includeSuspect whether instances under suspicion are shown
   * @param order position among the discovery clients; lower values come first
   */
  public GossipReactiveDiscoveryClient(
      ServiceInstances instances, boolean includeSuspect, int order) {
    this.instances = instances;
    this.includeSuspect = includeSuspect;
    this.order = order;
  }

  @Override
  public String description() {
    return "Gossip Reactive Discovery Client";
  }

  @Override
  public Flux<ServiceInstance> getInstances(String serviceId) {
    return ReactiveLookUp.of(
        instances,
        () ->
            Flux.fromIterable(
                includeSuspect ? instances.all(serviceId) : instances.unsuspected(serviceId)));
  }

  @Override
  public Flux<String> getServices() {
    return ReactiveLookUp.of(instances, () -> Flux.fromIterable(instances.names()));
  }

  @Override
  public int getOrder() {
    return order;
  }
}
