package io.gossip.spring.loadbalancer;

import io.gossip.membership.Identity;
import io.gossip.spring.loadbalancer.calls.LeastBusy;
import io.gossip.spring.loadbalancer.calls.ServiceCalls;
import io.gossip.spring.loadbalancer.clients.Retries;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.loadbalancer.DefaultResponse;
import org.springframework.cloud.client.loadbalancer.EmptyResponse;
import org.springframework.cloud.client.loadbalancer.Request;
import org.springframework.cloud.client.loadbalancer.Response;
import org.springframework.cloud.loadbalancer.core.NoopServiceInstanceListSupplier;
import org.springframework.cloud.loadbalancer.core.RetryAwareServiceInstanceListSupplier;
import org.springframework.cloud.loadbalancer.core.RoundRobinLoadBalancer;
import org.springframework.cloud.loadbalancer.core.SelectedInstanceCallback;
import org.springframework.cloud.loadbalancer.core.ServiceInstanceListSupplier;
import org.springframework.util.function.SingletonSupplier;
import reactor.core.publisher.Mono;

/**
 * The default load balancer of one service. It takes the instances in turn, or the least busy
 * first, and lets those pass a turn that are in quarantine, overloaded or new. It extends the
 * balancer that it replaces, so that an application still finds that class.
 */
class GossipLoadBalancer extends RoundRobinLoadBalancer {

  /** Operators know the warning by this logger. */
  private static final Logger log = LoggerFactory.getLogger(RoundRobinLoadBalancer.class);

  private final String service;
  private final SingletonSupplier<ServiceInstanceListSupplier> list;
  private final InstanceChoice choice;
  private final Function<ServiceInstance, Identity> identity;
  private final @Nullable LeastBusy leastBusy;
  private volatile boolean hasHadInstances;

  /**
   * Creates the load balancer.
   *
   * @param leastBusy {@code null} to take the instances in turn
   */
  GossipLoadBalancer(
      String service,
      ObjectProvider<ServiceInstanceListSupplier> lists,
      InstanceChoice choice,
      @Nullable LeastBusy leastBusy) {
    super(lists, service);
    this.service = service;
    this.list =
        SingletonSupplier.of(() -> lists.getIfAvailable(NoopServiceInstanceListSupplier::new));
    this.choice = choice;
    this.identity = choice.identities()::of;
    this.leastBusy = leastBusy;
  }

  @Override
  @SuppressWarnings("rawtypes") // as inherited
  public Mono<Response<ServiceInstance>> choose(Request request) {
    List<Identity> failed = Retries.formerInstances(request, identity);
    ServiceInstance previous = Retries.previousInstance(request);
    // With avoid-previous-instance=false, Spring Cloud leaves that instance in the list.
    // Otherwise it removes one copy, and a weighted list has several.
    boolean mayRepeat =
        previous != null && !(list.obtain() instanceof RetryAwareServiceInstanceListSupplier);
    String key = choice.key(request); // a list of the application has not applied it
    return list.obtain()
        .get(request)
        .next()
        .map(selection ->
            chooseFrom(
                choice.forKey(key, selection),
                mayRepeat && selection.contains(previous) ? List.of() : failed));
  }

  private Response<ServiceInstance> chooseFrom(
      List<ServiceInstance> selection, List<Identity> failed) {
    if (selection.isEmpty()) {
      log.warn("No servers available for service: {}{}", service, adviceForHost());
      return new EmptyResponse();
    }
    if (!hasHadInstances) { // spares each call a write to shared memory
      hasHadInstances = true;
    }
    List<ServiceInstance> preferred = choice.preferred(selection);
    List<ServiceInstance> rest = choice.without(failed, preferred);
    ServiceCalls calls = choice.calls();
    ServiceInstance chosen =
        calls
            .turns()
            .choose(
                selection,
                rest,
                identity,
                leastBusy == null ? null : () -> leastBusy.choose(calls, rest, identity));
    if (list.obtain() instanceof SelectedInstanceCallback callback) {
      callback.selectedServiceInstance(chosen);
    }
    return new DefaultResponse(chosen);
  }

  /** A leftover {@code @LoadBalanced} has done nothing until the starter brought a balancer. */
  private String adviceForHost() {
    return hasHadInstances
        ? ""
        : " (if that is a machine and no service, call it with a client without @LoadBalanced;"
            + " otherwise check that it runs, and that this node has joined the cluster)";
  }
}
