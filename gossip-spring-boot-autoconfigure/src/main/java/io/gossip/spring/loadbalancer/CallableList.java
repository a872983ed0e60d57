package io.gossip.spring.loadbalancer;

import io.gossip.spring.discovery.CallableInstances;
import io.gossip.spring.discovery.GossipServiceInstance;
import io.gossip.spring.discovery.LookUpThreads;
import io.gossip.spring.discovery.ReactiveLookUp;
import io.gossip.spring.discovery.ServiceInstances;
import java.util.List;
import java.util.function.UnaryOperator;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.loadbalancer.core.ServiceInstanceListSupplier;
import reactor.core.publisher.Flux;

/**
 * The instances of one service that may be called, at the moment of the call.
 *
 * @param fallback finds instances of a service that the cluster does not have, if {@code instances}
 *     are only those of the cluster
 * @param filter is applied to each list
 */
record CallableList(
    ServiceInstanceListSupplier fallback,
    ServiceInstances instances,
    InstanceChoice choice,
    UnaryOperator<List<ServiceInstance>> filter)
    implements ServiceInstanceListSupplier {

  @Override
  public String getServiceId() {
    return fallback.getServiceId();
  }

  @Override
  public Flux<List<ServiceInstance>> get() {
    return ReactiveLookUp.of(instances, this::lookUp);
  }

  private Flux<List<ServiceInstance>> lookUp() {
    String id = getServiceId();
    // In this order, or an answer that arrives in between would be missing from the list.
    boolean isOutdated = instances.areOthersOutdated(id);
    CallableInstances now = instances.callable(id);
    if (!now.all().isEmpty() && !isOutdated) {
      return Flux.just(filter.apply(choice.list(now)));
    }
    if (instances.hasOthers()) {
      return LookUpThreads.run(() -> filter.apply(choice.list(instances.askOtherRegistries(id))))
          .flux();
    }
    choice.list(now);
    return fallback.get().map(CallableList::withoutClusterInstances).map(filter);
  }

  /** Removes instances of the cluster, which a cache may have kept after they were gone. */
  private static List<ServiceInstance> withoutClusterInstances(List<ServiceInstance> found) {
    return found.stream().filter(each -> GossipServiceInstance.of(each) == null).toList();
  }
}
