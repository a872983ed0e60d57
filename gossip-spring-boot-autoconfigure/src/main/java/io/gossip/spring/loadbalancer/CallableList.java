package io.gossip.spring.loadbalancer;

import io.gossip.spring.discovery.CallableInstances;
import io.gossip.spring.discovery.LookUpThreads;
import io.gossip.spring.discovery.ReactiveLookUp;
import io.gossip.spring.discovery.ServiceInstances;
import java.util.List;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.loadbalancer.Request;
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

  @Override
  @SuppressWarnings("rawtypes") // as inherited
  public Flux<List<ServiceInstance>> get(Request request) {
    List<ServiceInstance> lane = choice.inLane(request);
    return lane.isEmpty() ? get() : Flux.just(filter.apply(lane));
  }

  private Flux<List<ServiceInstance>> lookUp() {
    CallableInstances known = withoutAsking();
    if (known != null) {
      return Flux.just(filter.apply(choice.list(known)));
    }
    if (instances.hasOthers()) {
      return LookUpThreads.run(
              () -> filter.apply(choice.list(ask())), instances.othersAnswerInCallersThread())
          .flux();
    }
    choice.list(instances.callable(getServiceId()));
    return fallback.get().map(CallableList::withoutClusterInstances).map(filter);
  }

  /** Returns {@code null} if there are no instances, or those of other registries are too old. */
  private @Nullable CallableInstances withoutAsking() {
    // In this order, or an answer that arrives in between would be missing from the list.
    boolean isOutdated = instances.areOthersOutdated(getServiceId());
    CallableInstances now = instances.callable(getServiceId());
    return (isOutdated || now.all().isEmpty()) ? null : now;
  }

  /** Another call may have got the answer while this one waited for a thread. */
  private CallableInstances ask() {
    CallableInstances known = withoutAsking();
    return known == null ? instances.askOtherRegistries(getServiceId()) : known;
  }

  /** Removes instances of the cluster, which a cache may have kept after they were gone. */
  private static List<ServiceInstance> withoutClusterInstances(List<ServiceInstance> found) {
    return found.stream().filter(each -> !ServiceInstances.isOfCluster(each)).toList();
  }
}
