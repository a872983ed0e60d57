package io.gossip.spring.loadbalancer;

import io.gossip.membership.Member;
import io.gossip.membership.Membership;
import io.gossip.spring.discovery.GossipServiceInstance;
import io.gossip.spring.discovery.ServiceInstances;
import io.gossip.spring.loadbalancer.calls.Call;
import io.gossip.spring.loadbalancer.calls.CallTable;
import io.gossip.spring.loadbalancer.calls.Rules;
import io.gossip.spring.loadbalancer.calls.ServiceCalls;
import io.gossip.spring.loadbalancer.damping.FlapScores;
import io.gossip.spring.service.GossipServices;
import io.gossip.spring.service.LaneState;
import io.gossip.spring.service.Shares;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.loadbalancer.core.ServiceInstanceListSupplier;

/** The choice among the instances of stock in a view, without a node. */
final class Stock {

  final AtomicLong now = new AtomicLong();
  final CallTable table = new CallTable(Rules.DEFAULT, now::get);
  final ServiceInstances instances;
  final InstanceChoices choices;

  Stock(Supplier<Membership> view, @Nullable FlapScores scores, boolean avoidSuspects) {
    GossipServices services = new GossipServices(view, true);
    instances = new ServiceInstances(services);
    choices =
        new InstanceChoices(
            services, instances, table, scores, avoidSuspects, service -> null, Shares.Source.NONE);
  }

  static ServiceInstance instance(Member member) {
    return new GossipServiceInstance(Objects.requireNonNull(LaneState.instanceOf(member)));
  }

  ServiceInstanceListSupplier list(ServiceInstanceListSupplier fallback) {
    return new GossipServiceInstanceListSupplier(fallback, choices, null, null);
  }

  /** Returns the ids of the instances among which a call is placed. */
  List<String> preferred() {
    return ids(choices.of("stock").preferred(read(), List.of()));
  }

  /** Returns the ids of the instances that a balancer of the application gets. */
  List<String> listed() {
    return ids(read());
  }

  private List<ServiceInstance> read() {
    return Objects.requireNonNull(list(new EmptySupplier("stock")).get().blockFirst());
  }

  private static List<String> ids(List<ServiceInstance> instances) {
    return instances.stream().map(ServiceInstance::getInstanceId).toList();
  }

  /** Records a whole call to a member. */
  void called(Member member, Call.End end) {
    ServiceCalls calls = table.of("stock");
    calls.end(
        calls.begin(choices.of("stock").identities().callee(instance(member)), new Object()),
        end,
        "");
  }
}
