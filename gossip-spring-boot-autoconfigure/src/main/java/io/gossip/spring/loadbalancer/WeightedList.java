package io.gossip.spring.loadbalancer;

import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.loadbalancer.Request;
import org.springframework.cloud.loadbalancer.core.ServiceInstanceListSupplier;
import org.springframework.cloud.loadbalancer.core.WeightedServiceInstanceListSupplier;
import org.springframework.cloud.loadbalancer.support.ServiceInstanceListSuppliers;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * Spring Cloud's weighted list, which repeats each instance as often as its weight says. That may
 * be a million times, so the result is kept while the instances stay the same. Spring Cloud keeps
 * it in its cache, which would be stale.
 */
class WeightedList extends WeightedServiceInstanceListSupplier {

  private record Weighed(List<ServiceInstance> instances, List<ServiceInstance> repeated) {}

  /** All instances of the list, and those that are not avoided. */
  private record Last(Weighed all, Weighed preferred) {}

  private volatile @Nullable Last last;

  WeightedList(ServiceInstanceListSupplier list) {
    super(list);
  }

  @Override
  public Flux<List<ServiceInstance>> get() {
    return delegate.get().concatMap(this::weigh);
  }

  @Override
  @SuppressWarnings("rawtypes") // as inherited
  public Flux<List<ServiceInstance>> get(Request request) {
    return delegate.get(request).concatMap(this::weigh);
  }

  private Mono<List<ServiceInstance>> weigh(List<ServiceInstance> list) {
    if (list.size() == 1) { // as for a session, which must not replace the result that is kept
      return Mono.just(list);
    }
    List<ServiceInstance> rest =
        list instanceof NarrowedList narrowed ? narrowed.preferred() : list;
    Last known = last;
    return weigh(list, known == null ? null : known.all)
        .zipWhen(
            all -> weigh(rest, known == null || areSame(list, rest) ? all : known.preferred),
            (all, preferred) -> {
              last = new Last(all, preferred);
              return new NarrowedList(all.repeated, preferred.repeated);
            });
  }

  private Mono<Weighed> weigh(List<ServiceInstance> instances, @Nullable Weighed known) {
    if (known != null && areSame(instances, known.instances)) {
      return Mono.just(known);
    }
    ServiceInstanceListSupplier fixed =
        ServiceInstanceListSuppliers.from(
            getServiceId(), instances.toArray(ServiceInstance[]::new));
    return new WeightedServiceInstanceListSupplier(fixed)
        .get()
        .next()
        .map(repeated -> new Weighed(instances, repeated));
  }

  @SuppressWarnings("ReferenceEquality") // equal instances may have other weights
  private static boolean areSame(List<ServiceInstance> some, List<ServiceInstance> others) {
    return some.size() == others.size()
        && IntStream.range(0, some.size()).allMatch(i -> some.get(i) == others.get(i));
  }
}
