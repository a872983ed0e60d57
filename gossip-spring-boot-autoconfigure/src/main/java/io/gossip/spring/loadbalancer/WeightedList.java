package io.gossip.spring.loadbalancer;

import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.loadbalancer.Request;
import org.springframework.cloud.loadbalancer.core.ServiceInstanceListSupplier;
import org.springframework.cloud.loadbalancer.core.WeightedServiceInstanceListSupplier;
import reactor.core.publisher.Flux;

/**
 * Repeats each instance by its weight, and keeps the result while the instances stay the same. It
 * extends the list that it replaces, so that an application still finds that class.
 */
class WeightedList extends WeightedServiceInstanceListSupplier {

  private volatile @Nullable RepeatedByWeight last;

  WeightedList(ServiceInstanceListSupplier list) {
    super(list);
  }

  @Override
  public Flux<List<ServiceInstance>> get() {
    return delegate.get().map(this::weigh);
  }

  @Override
  @SuppressWarnings("rawtypes") // as inherited
  public Flux<List<ServiceInstance>> get(Request request) {
    return delegate.get(request).map(this::weigh);
  }

  private List<ServiceInstance> weigh(List<ServiceInstance> list) {
    if (list.size() == 1) { // as for a session, which must not replace the result that is kept
      return list;
    }
    RepeatedByWeight all = last;
    if (all == null || !areSame(list, all.instances)) {
      all = new RepeatedByWeight(list);
      last = all;
    }
    return new NarrowedList(
        all, list instanceof NarrowedList narrowed ? narrowed.preferred() : all);
  }

  @SuppressWarnings("ReferenceEquality") // equal instances may have other weights
  private static boolean areSame(List<ServiceInstance> some, List<ServiceInstance> others) {
    return some.size() == others.size()
        && IntStream.range(0, some.size()).allMatch(i -> some.get(i) == others.get(i));
  }
}
