package io.gossip.spring.service;

import io.gossip.registry.Lease;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.stream.Collectors;

/**
 * Finds the outside instances at whose address another service has appeared. Usually the instance
 * was killed, and its calls would reach that service. But two services can also share a servlet
 * container or a proxy. The next heartbeat shows that, and marks the lease. Nothing is removed,
 * because a heartbeat can be late.
 */
public final class SharedAddresses {

  /** The field that is 1 if a lease was renewed while another service had its address. */
  public static final String MARK = "sharesAddress";

  private static final int MARGIN_SECONDS = 5;

  /**
   * An outside instance at its addresses, of which the first is called.
   *
   * @param markedBy when it would have the mark if it had shared its address from the beginning
   */
  record Occupant(
      String key,
      String app,
      List<String> addresses,
      boolean isUp,
      boolean isMarked,
      long since,
      long markedBy) {
    static Occupant of(Lease lease, OutsideRegistration read) {
      // A script may ask for a long lease so that it need not send heartbeats.
      long seconds = Math.max(read.renewalSeconds(), lease.duration().toSeconds() / 3);
      return new Occupant(
          lease.key(),
          read.app().toUpperCase(Locale.ROOT),
          read.calledPort() > 0 ? read.addresses() : List.of(),
          read.status().equals("UP"),
          read.text(MARK).equals("1"),
          lease.writtenAt(),
          lease.writtenAt() + (seconds + MARGIN_SECONDS) * 1000);
    }
  }

  /** The keys of the leases that share their address, and lack the mark. */
  final Set<String> unmarked = new HashSet<>();

  /** Those of them that nobody should call. */
  final Set<String> replaced = new HashSet<>();

  /** When each application has last appeared at an address. */
  private final Map<String, Map<String, Long>> arrivals = new HashMap<>();

  /** The newest member that itself listens at each address, and not through a proxy. */
  private final Map<String, GossipInstance> listeners = new HashMap<>();

  SharedAddresses(List<Occupant> outside, ServiceDirectory members) {
    outside.forEach(each -> addArrival(each.addresses, each.app, each.since));
    for (GossipInstance each : members.all()) {
      addArrival(
          ServiceRecord.addresses(each.member()),
          each.service().serviceId().toUpperCase(Locale.ROOT),
          each.member().generation());
      if (ServiceRecord.isAtOwnHost(each.member())) {
        listeners.merge(
            each.service().host() + ":" + each.service().port(),
            each,
            BinaryOperator.maxBy(Comparator.comparingLong(one -> one.member().generation())));
      }
    }
    outside.stream()
        .filter(each -> !each.addresses.isEmpty())
        .collect(Collectors.groupingBy(Occupant::app))
        .forEach((app, instances) -> judge(instances, members.instances(app).size()));
  }

  /** Returns the keys of the leases that their next heartbeat should mark. */
  public static Set<String> unmarkedIn(OutsideDirectory directory) {
    return directory.unmarked;
  }

  private void addArrival(List<String> addresses, String app, long time) {
    for (String each : addresses) {
      arrivals.computeIfAbsent(each, any -> new HashMap<>()).merge(app, time, Math::max);
    }
  }

  /** That is no guess: the member could not have opened a port that the instance still has. */
  private boolean isTakenByMember(Occupant instance) {
    return instance.addresses.stream()
        .map(listeners::get)
        .anyMatch(member ->
            member != null
                && member.member().generation() > instance.since
                && !member.service().serviceId().equalsIgnoreCase(instance.app));
  }

  /** A wrong guess must not take most of the instances of an application. */
  private void judge(List<Occupant> instances, int members) {
    List<String> doubted = new ArrayList<>();
    for (Occupant each : instances) {
      Map<String, Long> there = arrivals.getOrDefault(each.addresses.get(0), Map.of());
      if (!each.isMarked && isTakenByMember(each)) {
        unmarked.add(each.key);
        replaced.add(each.key);
      } else if (!each.isMarked && there.size() > 1) {
        unmarked.add(each.key);
        if (each.isUp
            && there.entrySet().stream()
                .anyMatch(other ->
                    other.getValue() > each.markedBy && !other.getKey().equals(each.app))) {
          doubted.add(each.key);
        }
      }
    }
    if (2L * doubted.size() <= members + instances.stream().filter(Occupant::isUp).count()) {
      replaced.addAll(doubted);
    }
  }
}
