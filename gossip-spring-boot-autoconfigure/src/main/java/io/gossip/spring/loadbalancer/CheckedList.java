package io.gossip.spring.loadbalancer;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.loadbalancer.core.DelegatingServiceInstanceListSupplier;
import org.springframework.cloud.loadbalancer.core.ServiceInstanceListSupplier;
import reactor.core.publisher.Flux;

/**
 * The present instances that have passed Spring Cloud's health check. During a round of checks, its
 * list has only those that have answered so far, which would give all calls to the quickest.
 * Thread-safe.
 */
final class CheckedList extends DelegatingServiceInstanceListSupplier {

  private final ServiceInstanceListSupplier present;
  private final long patienceNanos;
  private final LongSupplier nanoTime;
  private final Map<String, Long> passedAt = new HashMap<>();

  /**
   * Creates the list.
   *
   * @param patience how long an instance stays while it is missing among the checked ones
   */
  CheckedList(
      ServiceInstanceListSupplier checked,
      ServiceInstanceListSupplier present,
      Duration patience,
      LongSupplier nanoTime) {
    super(checked);
    this.present = present;
    this.patienceNanos = patience.toNanos();
    this.nanoTime = nanoTime;
  }

  static String nameOf(ServiceInstance instance) {
    return instance.getInstanceId() + " " + instance.getHost() + " " + instance.getPort();
  }

  @Override
  public Flux<List<ServiceInstance>> get() {
    return delegate
        .get()
        .next()
        .flatMapMany(passed -> present.get().map(all -> select(all, passed)));
  }

  private synchronized List<ServiceInstance> select(
      List<ServiceInstance> all, List<ServiceInstance> passed) {
    long now = nanoTime.getAsLong();
    passed.forEach(each -> passedAt.put(nameOf(each), now));
    passedAt.values().removeIf(time -> now - time > patienceNanos);
    return all.stream().filter(each -> passedAt.containsKey(nameOf(each))).toList();
  }
}
