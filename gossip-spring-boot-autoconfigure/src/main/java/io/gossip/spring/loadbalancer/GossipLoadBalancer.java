package io.gossip.spring.loadbalancer;

import io.gossip.membership.Identity;
import io.gossip.spring.loadbalancer.calls.Callee;
import io.gossip.spring.loadbalancer.calls.LeastBusy;
import io.gossip.spring.loadbalancer.calls.ServiceCalls;
import io.gossip.spring.loadbalancer.clients.NextAttempt;
import io.gossip.spring.loadbalancer.clients.Retries;
import io.gossip.spring.loadbalancer.portcheck.PortProbe;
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
import reactor.core.scheduler.Schedulers;

/**
 * The default load balancer of one service. It takes the instances in turn, or the least busy
 * first, and lets those pass a turn that are in quarantine, overloaded or new. It extends the
 * balancer that it replaces, so that an application still finds that class.
 */
class GossipLoadBalancer extends RoundRobinLoadBalancer {

  /** Operators know the warning by this logger. */
  private static final Logger log = LoggerFactory.getLogger(RoundRobinLoadBalancer.class);

  /** The most ports that are tried for one attempt. */
  private static final int PROBES = 4;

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
    NextAttempt attempt = Retries.next(request, identity);
    ServiceInstance previous = Retries.previousInstance(request);
    // With avoid-previous-instance=false, Spring Cloud leaves that instance in the list.
    // Otherwise it removes one copy, and a weighted list has several.
    boolean mayRepeat =
        previous != null && !(list.obtain() instanceof RetryAwareServiceInstanceListSupplier);
    String key = choice.key(request); // a list of the application has applied neither key nor lane
    List<ServiceInstance> lane = choice.inLane(request);
    Mono<Response<ServiceInstance>> chosen =
        list.obtain()
            .get(request)
            .next()
            .map(selection ->
                chooseFrom(
                    choice.forKey(key, inLane(lane, selection)),
                    mayRepeat && selection.contains(previous) ? NextAttempt.FIRST : attempt));
    return attempt.isLast() && attempt.again() == null ? withOpenPort(chosen, PROBES) : chosen;
  }

  /** Returns the instances of a lane in place of a selection that has none of them. */
  private static List<ServiceInstance> inLane(
      List<ServiceInstance> lane, List<ServiceInstance> selection) {
    return lane.isEmpty() || (!selection.isEmpty() && lane.contains(selection.getFirst()))
        ? selection
        : lane;
  }

  /**
   * Some clients report a refusal also if the instance has received the request and then died. So
   * the last attempt of a call must not be spent on a port that is closed already.
   */
  private Mono<Response<ServiceInstance>> withOpenPort(
      Mono<Response<ServiceInstance>> choosing, int probes) {
    return probes == 0
        ? choosing
        : choosing
            .publishOn(Schedulers.boundedElastic())
            .filter(chosen -> !isRefused(chosen.getServer()))
            .switchIfEmpty(Mono.defer(() -> withOpenPort(choosing, probes - 1)));
  }

  private boolean isRefused(@Nullable ServiceInstance instance) {
    Callee callee =
        instance == null || instance.getHost() == null
            ? null
            : choice.identities().callee(instance);
    if (callee == null || !PortProbe.isRefused(callee)) {
      return false;
    }
    choice.calls().portIsClosed(callee.identity(), /* wasRefused= */ true);
    return true;
  }

  private Response<ServiceInstance> chooseFrom(
      List<ServiceInstance> selection, NextAttempt attempt) {
    if (selection.isEmpty()) {
      log.warn("No servers available for service: {}{}", service, adviceForHost());
      return new EmptyResponse();
    }
    if (!hasHadInstances) { // spares each call a write to shared memory
      hasHadInstances = true;
    }
    List<ServiceInstance> rest = candidates(selection, attempt);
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

  private List<ServiceInstance> candidates(List<ServiceInstance> selection, NextAttempt attempt) {
    if (attempt.again() != null) {
      for (ServiceInstance each : selection) {
        if (identity.apply(each).equals(attempt.again())) {
          return List.of(each);
        }
      }
    }
    return choice.without(attempt.failed(), choice.preferred(selection, attempt.failed()));
  }

  /** A leftover {@code @LoadBalanced} has done nothing until the starter brought a balancer. */
  private String adviceForHost() {
    return hasHadInstances
        ? ""
        : " (if that is a machine and no service, call it with a client without @LoadBalanced;"
            + " otherwise check that it runs, and that this node has joined the cluster)";
  }
}
