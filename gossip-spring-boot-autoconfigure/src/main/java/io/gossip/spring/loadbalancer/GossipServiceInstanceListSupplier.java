package io.gossip.spring.loadbalancer;

import io.gossip.spring.discovery.GossipServiceInstance;
import io.gossip.spring.discovery.ReactiveLookUp;
import io.gossip.spring.discovery.ServiceInstances;
import java.util.ArrayList;
import java.util.List;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.loadbalancer.core.DelegatingServiceInstanceListSupplier;
import org.springframework.cloud.loadbalancer.core.ServiceInstanceListSupplier;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/**
 * The instances of one service at the moment of the call. An instance that has been removed from
 * the view is never chosen again. Instances to avoid, such as suspected or flapping ones, are left
 * out as long as enough others remain, see {@link ServiceInstances#preferred}. Instances that only
 * other registries know are included. If that is switched off with {@code gossip.discovery.merge},
 * other registries are asked only for services that the cluster does not have.
 */
public final class GossipServiceInstanceListSupplier extends DelegatingServiceInstanceListSupplier {

  private final ServiceInstances instances;
  private final boolean avoidSuspects;

  /**
   * Creates the list for the service of {@code fallback}.
   *
   * @param fallback finds instances of a service that the cluster does not have, if {@code
   *     instances} are only those of the cluster
   * @param avoidSuspects whether instances under suspicion are used only if there are no others
   */
  public GossipServiceInstanceListSupplier(
      ServiceInstanceListSupplier fallback, ServiceInstances instances, boolean avoidSuspects) {
    super(fallback);
    this.instances = instances;
    this.avoidSuspects = avoidSuspects;
  }

  @Override
  public Flux<List<ServiceInstance>> get() {
    return shared().map(ArrayList::new); // an application's own balancer may sort or shorten it
  }

  private Flux<List<ServiceInstance>> shared() {
    return ReactiveLookUp.of(
        instances,
        () -> {
          String id = getServiceId();
          // In this order, or an answer that arrives in between would be missing from the list.
          boolean isOutdated = instances.areOthersOutdated(id);
          List<ServiceInstance> now = instances.preferred(id, avoidSuspects);
          if (!now.isEmpty() && !isOutdated) {
            return Flux.just(now);
          }
          return instances.hasOthers()
              ? Mono.fromCallable(() -> instances.askOtherRegistries(id, avoidSuspects))
                  .subscribeOn(Schedulers.boundedElastic())
                  .flux()
              : delegate.get().map(this::withoutClusterInstances);
        });
  }

  /** Removes instances of the cluster, which a cache may have kept after they were gone. */
  private List<ServiceInstance> withoutClusterInstances(List<ServiceInstance> found) {
    return found.stream().filter(each -> GossipServiceInstance.of(each) == null).toList();
  }
}
