package io.gossip.spring.loadbalancer.portcheck;

import io.gossip.membership.NodeId;
import io.gossip.spring.discovery.WebAddress;
import io.gossip.spring.loadbalancer.calls.CallTable;
import io.gossip.spring.loadbalancer.calls.Callee;
import io.gossip.spring.loadbalancer.calls.ServiceCalls;
import io.gossip.spring.loadbalancer.portcheck.PortProbe.Result;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/**
 * Checks instances that may be gone, so that no call is spent on them. The cluster probes a member,
 * and a connection is opened to an instance of another registry. A closed port of either is tried
 * once a second. Thread-safe.
 */
public final class DoubtedInstances {

  private final CallTable table;
  private final Consumer<NodeId> probeMember;
  private final Consumer<NodeId> otherReturned;
  private final Set<Callee> doubtedOthers = ConcurrentHashMap.newKeySet();
  private final Rounds rounds = new Rounds("gossip-closed-ports", this::check, this::hasWork);

  /**
   * Creates the checks of the instances in a table.
   *
   * @param otherReturned gets an instance of another registry that accepts connections again
   */
  public DoubtedInstances(
      CallTable table, Consumer<NodeId> probeMember, Consumer<NodeId> otherReturned) {
    this.table = table;
    this.probeMember = probeMember;
    this.otherReturned = otherReturned;
  }

  /** Has an instance checked, and returns at once. */
  public void add(Callee instance) {
    if (isMember(instance)) {
      probeMember.accept(instance.identity().id());
    } else {
      doubtedOthers.add(instance);
    }
    rounds.plan();
  }

  /** Keeps calls from an instance whose port was found silent, until it accepts a connection. */
  public void addSilent(Callee instance) {
    table.all().forEach(service -> report(service, instance, Result.SILENT));
    rounds.plan();
  }

  /** Checks once. */
  void check() {
    Set<Callee> instances = new HashSet<>(doubtedOthers);
    doubtedOthers.removeAll(instances);
    table.all().forEach(service -> instances.addAll(service.closed()));
    for (Map.Entry<Callee, Result> each : PortProbe.check(instances, Rounds.TIMEOUT).entrySet()) {
      for (ServiceCalls service : table.all()) {
        report(service, each.getKey(), each.getValue());
      }
    }
  }

  private void report(ServiceCalls service, Callee instance, Result result) {
    if (result.isClosed()) {
      service.portIsClosed(instance.identity(), result == Result.REFUSED);
    } else if (result == Result.OPEN
        && service.portIsOpen(instance.identity())
        && !isMember(instance)) {
      otherReturned.accept(instance.identity().id());
    }
  }

  private boolean hasWork() {
    return !doubtedOthers.isEmpty()
        || table.all().stream().anyMatch(each -> !each.closed().isEmpty());
  }

  static boolean isMember(Callee instance) {
    return WebAddress.of(instance.identity()) == null;
  }

  /** Ends the checks of ports. */
  public void stop() {
    rounds.stop();
  }
}
