package io.gossip.spring.fleet.eureka;

import io.gossip.registry.Lease;
import io.gossip.spring.service.GossipServices;
import io.gossip.spring.service.LastOutsideInstances;
import io.gossip.spring.service.OutsideDirectory;
import io.gossip.spring.service.SharedAddresses;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Keeps the list of the members and the registered instances. Not thread-safe. */
final class CurrentList {
  /** Limits the time that writing a large list takes while it keeps changing. */
  private static final Duration LIFETIME_PER_INSTANCE = Duration.ofNanos(200_000);

  private static final int MOST_COUNTED = 2_500;

  private final GossipServices services;
  private final LastOutsideInstances last;
  private final boolean hidesSecrets;
  private final InstantSource clock;
  private @Nullable MemberEntries members;
  private Map<Lease, OutsideEntry> outside = Map.of();
  private List<Object> sources = List.of();
  private List<ListedInstance> instances = List.of();
  private InstanceList list = new InstanceList(instances);
  private Set<String> unmarked = Set.of();
  private Instant readAt = Instant.EPOCH;

  CurrentList(GossipServices services, boolean hidesSecrets, InstantSource clock) {
    this.services = services;
    this.last = new LastOutsideInstances(services, clock);
    this.hidesSecrets = hidesSecrets;
    this.clock = clock;
  }

  MemberEntries members() {
    if (members == null || !members.isOf(services.peek(), services.revocations())) {
      members = new MemberEntries(services.peek(), services.revocations(), hidesSecrets);
    }
    return members;
  }

  /** Returns a list that is at most half a second old, with the {@link LastOutsideInstances}. */
  InstanceList recent() {
    Duration lifetime =
        LIFETIME_PER_INSTANCE.multipliedBy(Math.min(instances.size(), MOST_COUNTED));
    return Duration.between(readAt, clock.instant()).abs().compareTo(lifetime) < 0
        ? list
        : readIfChanged();
  }

  /** Returns the instances as they are now. */
  InstanceList fresh() {
    return last.keptLeases().isEmpty()
        ? readIfChanged()
        : new InstanceList(read(members(), services.outside().leases()));
  }

  /** Reads the registrations once a second, which would cost too much at each heartbeat. */
  void follow() {
    unmarked = SharedAddresses.unmarkedIn(last.current());
  }

  /** Returns whether a lease needs {@link SharedAddresses#MARK}. */
  boolean needsMark(String key) {
    return unmarked.contains(key);
  }

  private InstanceList readIfChanged() {
    MemberEntries present = members();
    OutsideDirectory registered = last.current();
    List<Lease> kept = last.keptLeases();
    if (!sources.equals(List.of(present, registered, kept))) {
      sources = List.of(present, registered, kept);
      readAt = clock.instant();
      List<ListedInstance> now =
          read(present, Stream.concat(kept.stream(), registered.leases().stream()).toList());
      list = now.equals(instances) ? list : new InstanceList(now);
      instances = now;
    }
    return list;
  }

  /** Of several with one id, a member counts, or else the first lease. */
  private List<ListedInstance> read(MemberEntries present, List<Lease> leases) {
    List<ListedInstance> all = new ArrayList<>(present.listed().toList());
    Set<List<String>> taken =
        all.stream()
            .map(each -> List.of(each.app(), each.id()))
            .collect(Collectors.toCollection(HashSet::new));
    Map<Lease, OutsideEntry> former = outside;
    outside = new HashMap<>();
    for (Lease lease : leases) {
      OutsideEntry entry =
          Objects.requireNonNullElseGet(
              former.get(lease), () -> OutsideEntry.of(lease, hidesSecrets));
      outside.put(lease, entry);
      if (taken.add(List.of(entry.app(), entry.id()))) {
        all.add(entry);
      }
    }
    return all;
  }
}
