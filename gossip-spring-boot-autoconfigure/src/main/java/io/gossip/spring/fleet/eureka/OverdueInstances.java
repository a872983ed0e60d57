package io.gossip.spring.fleet.eureka;

import io.gossip.GossipNode;
import io.gossip.membership.Member;
import io.gossip.registry.Lease;
import io.gossip.spring.discovery.WebAddress;
import io.gossip.spring.loadbalancer.calls.Callee;
import io.gossip.spring.loadbalancer.portcheck.PortProbe;
import io.gossip.spring.service.OutsideRegistration;
import io.gossip.spring.service.ServiceRecord;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Finds out which of the instances whose heartbeats are missing still run. */
final class OverdueInstances {
  private static final Duration PROBE_TIMEOUT = Duration.ofSeconds(1);

  /**
   * Instances that have shared an address for longer, as in one servlet container, are no
   * successors.
   */
  private static final Duration RECENT = Duration.ofMinutes(20);

  private OverdueInstances() {}

  /** Returns those whose port is open, and has not been taken by another instance. */
  static List<Lease> alive(List<Lease> overdue, GossipNode node) {
    Map<String, Long> arrivals = recentArrivals(Set.copyOf(overdue), node);
    Map<Callee, List<Lease>> byAddress = new HashMap<>();
    for (Lease lease : overdue) {
      OutsideRegistration read = OutsideRegistration.of(lease);
      String host = read.calledHost();
      int port = read.calledPort();
      if (host != null
          && port > 0
          && arrivals.getOrDefault(host + ":" + port, 0L) <= lease.writtenAt()) {
        Callee address = new Callee(new WebAddress(host, port).identity(), read.app(), host, port);
        byAddress.computeIfAbsent(address, any -> new ArrayList<>()).add(lease);
      }
    }
    PortProbe.check(byAddress.keySet(), PROBE_TIMEOUT)
        .forEach((address, result) -> {
          if (result.isClosed()) {
            byAddress.remove(address);
          }
        });
    return byAddress.values().stream().flatMap(List::stream).toList();
  }

  /** Returns when a member or another outside instance has last appeared at each address. */
  private static Map<String, Long> recentArrivals(Set<Lease> overdue, GossipNode node) {
    long since = System.currentTimeMillis() - RECENT.toMillis();
    Map<String, Long> arrivals = new HashMap<>();
    for (Lease each : node.leases().all()) {
      if (each.writtenAt() > since && !overdue.contains(each)) {
        OutsideRegistration.of(each)
            .addresses()
            .forEach(at -> arrivals.merge(at, each.writtenAt(), Math::max));
      }
    }
    for (Member each : node.members().members()) {
      if (each.generation() > since) {
        ServiceRecord.addresses(each)
            .forEach(at -> arrivals.merge(at, each.generation(), Math::max));
      }
    }
    return arrivals;
  }
}
