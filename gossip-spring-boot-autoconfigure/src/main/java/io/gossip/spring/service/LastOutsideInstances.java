package io.gossip.spring.service;

import io.gossip.membership.NodeId;
import io.gossip.registry.Lease;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the last outside instances of a service for a few seconds after they have gone. At each
 * refresh, Spring's Eureka client cancels its registration and makes a new one, while it goes on
 * serving. Thread-safe.
 */
public final class LastOutsideInstances {
  public static final Duration KEPT = Duration.ofSeconds(10);

  private record Kept(
      List<OutsideInstance> instances,
      List<Lease> leases,
      boolean hasSharedAddress,
      Instant since) {}

  private final GossipServices services;
  private final InstantSource clock;
  private final Map<String, Kept> kept = new ConcurrentSkipListMap<>(String.CASE_INSENSITIVE_ORDER);
  private volatile @Nullable OutsideDirectory seen;

  public LastOutsideInstances(GossipServices services, InstantSource clock) {
    this.services = services;
    this.clock = clock;
  }

  /**
   * Returns the outside instances to call. The last ones count only if there is no member either.
   */
  public List<OutsideInstance> of(String service, boolean hasMembers) {
    List<OutsideInstance> present = current().instances(service);
    Kept last = hasMembers || !present.isEmpty() ? null : kept.get(service);
    return last == null || isOver(last) ? present : last.instances;
  }

  /** Returns the names of all services that have an instance to call, ordered. */
  public Set<String> allNames() {
    Set<String> present = current().servicesWith(services.peek());
    kept.values().removeIf(this::isOver);
    if (kept.isEmpty()) {
      return present;
    }
    Set<String> names = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
    names.addAll(present);
    names.addAll(kept.keySet());
    return names;
  }

  /** Returns the registrations of the instances that are kept now, as they were when last UP. */
  public List<Lease> keptLeases() {
    OutsideDirectory present = current();
    return kept.entrySet().stream()
        .filter(each -> !isOver(each.getValue()) && lacks(present, each.getKey()))
        .flatMap(each -> each.getValue().leases.stream())
        .distinct()
        .toList();
  }

  /** Returns the present instances. The few seconds begin when any method first sees a loss. */
  public OutsideDirectory current() {
    OutsideDirectory now = services.outside();
    return now.equals(seen) ? now : follow();
  }

  private synchronized OutsideDirectory follow() {
    OutsideDirectory now = services.outside();
    OutsideDirectory before = Objects.requireNonNullElse(seen, now);
    for (String name : before.services()) {
      if (lacks(now, name)) {
        kept.put(name, keep(before, name));
      }
    }
    for (OutsideInstance each : now.all()) {
      if ((each.statusCause() != null && each.service().status() != ServiceStatus.UP)
          || each.service().status() == ServiceStatus.OUT_OF_SERVICE) {
        kept.computeIfPresent(
            each.service().serviceId(),
            (name, last) -> has(last, each.service().instanceId()::equals) ? null : last);
      }
    }
    kept.values().removeIf(last -> isOver(last) || hasLostAddress(last, now));
    seen = now;
    return now;
  }

  private boolean lacks(OutsideDirectory present, String service) {
    return present.instances(service).isEmpty() && services.peek().instances(service).isEmpty();
  }

  private Kept keep(OutsideDirectory before, String service) {
    List<OutsideInstance> instances = before.instances(service);
    Set<String> keys =
        instances.stream()
            .map(each -> OutsideRegistration.key(each.application(), each.service().instanceId()))
            .collect(Collectors.toSet());
    return new Kept(
        instances,
        before.leases().stream().filter(each -> keys.contains(each.key())).toList(),
        neighbours(instances, before).findAny().isPresent(),
        clock.instant());
  }

  /** A neighbour that is kept itself has only refreshed at the same time. */
  private boolean hasLostAddress(Kept last, OutsideDirectory now) {
    return !last.hasSharedAddress
        && neighbours(last.instances, now)
            .anyMatch(each -> !kept.containsKey(each.service().serviceId()));
  }

  /** Returns the instances of other applications at the same addresses. */
  private static Stream<OutsideInstance> neighbours(List<OutsideInstance> of, OutsideDirectory in) {
    return in.all().stream()
        .filter(other -> of.stream().anyMatch(each -> isInPlaceOf(other, each)));
  }

  private static boolean isInPlaceOf(OutsideInstance other, OutsideInstance gone) {
    return other.service().port() == gone.service().port()
        && other.service().host().equals(gone.service().host())
        && !other.application().equals(gone.application());
  }

  private boolean isOver(Kept last) {
    return Duration.between(last.since, clock.instant()).abs().compareTo(KEPT) >= 0
        || has(
            last,
            id -> NodeId.isValid(id) && services.revocations().find(new NodeId(id)).isPresent());
  }

  private static boolean has(Kept last, Predicate<String> id) {
    return last.instances.stream().anyMatch(each -> id.test(each.service().instanceId()));
  }
}
