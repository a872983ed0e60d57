package io.gossip.spring.service;

import io.gossip.registry.Lease;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Finds the outside instances at whose address another service has appeared. Usually the instance
 * was killed, and its calls would reach that service. But two services can also share a servlet
 * container or a proxy. The next heartbeat shows that, and marks the lease.
 */
public final class SharedAddresses {

  /** The field that is 1 if a lease was renewed while another service had its address. */
  public static final String MARK = "sharesAddress";

  private static final int MARGIN_SECONDS = 5;

  /**
   * An outside instance at its addresses, of which the first is called.
   *
   * @param heartbeatMillis the longest time until it sends a heartbeat, if it runs
   */
  record Occupant(
      Lease lease,
      String app,
      List<String> addresses,
      boolean isUp,
      boolean isMarked,
      long heartbeatMillis) {
    static Occupant of(Lease lease, OutsideRegistration read) {
      // A script may ask for a long lease so that it need not send heartbeats.
      long seconds = Math.max(read.renewalSeconds(), lease.duration().toSeconds() / 3);
      return new Occupant(
          lease,
          read.app().toUpperCase(Locale.ROOT),
          read.calledPort() > 0 ? read.addresses() : List.of(),
          read.status().equals("UP"),
          hasMark(lease),
          (seconds + MARGIN_SECONDS) * 1000);
    }
  }

  /**
   * What only heartbeats can settle.
   *
   * @param unmarked the keys of the leases that share their address, and lack the mark
   * @param doubted those that were there first, with the longest time until their next heartbeat
   */
  public record Questions(Set<String> unmarked, Map<Lease, Duration> doubted) {
    public static final Questions NONE = new Questions(Set.of(), Map.of());

    public static Questions of(OutsideDirectory directory) {
      return directory.questions;
    }
  }

  final Questions questions = new Questions(new HashSet<>(), new HashMap<>());

  /** The keys of the doubted leases that nobody should call meanwhile. */
  final Set<String> replaced = new HashSet<>();

  /** When each application has last appeared at an address. */
  private final Map<String, Map<String, Long>> arrivals = new HashMap<>();

  SharedAddresses(List<Occupant> outside, ServiceDirectory members) {
    outside.forEach(each -> addArrival(each.addresses, each.app, each.lease.writtenAt()));
    for (GossipInstance each : members.all()) {
      addArrival(
          ServiceRecord.addresses(each.member()),
          each.service().serviceId().toUpperCase(Locale.ROOT),
          each.member().generation());
    }
    outside.stream()
        .filter(each -> !each.addresses.isEmpty())
        .collect(Collectors.groupingBy(Occupant::app))
        .forEach((app, instances) -> judge(instances, members.instances(app).size()));
  }

  static boolean hasMark(Lease lease) {
    return "1".equals(lease.fields().get(MARK));
  }

  private void addArrival(List<String> addresses, String app, long time) {
    for (String each : addresses) {
      arrivals.computeIfAbsent(each, any -> new HashMap<>()).merge(app, time, Math::max);
    }
  }

  /** A wrong guess must not take most of the instances of an application. */
  private void judge(List<Occupant> instances, int members) {
    instances.stream().filter(each -> !each.isMarked).forEach(this::addQuestions);
    List<Lease> up = instances.stream().filter(Occupant::isUp).map(Occupant::lease).toList();
    List<String> doubted =
        up.stream().filter(questions.doubted::containsKey).map(Lease::key).toList();
    if (2 * doubted.size() <= members + up.size()) {
      replaced.addAll(doubted);
    }
  }

  private void addQuestions(Occupant instance) {
    Map<String, Long> there = arrivals.getOrDefault(instance.addresses.get(0), Map.of());
    if (there.size() > 1) {
      questions.unmarked.add(instance.lease.key());
    }
    long markedBy = instance.lease.writtenAt() + instance.heartbeatMillis;
    if (there.entrySet().stream()
        .anyMatch(other -> other.getValue() > markedBy && !other.getKey().equals(instance.app))) {
      questions.doubted.put(instance.lease, Duration.ofMillis(instance.heartbeatMillis));
    }
  }
}
