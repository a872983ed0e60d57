package io.gossip.spring.discovery;

import io.gossip.membership.NodeId;
import io.gossip.spring.service.GossipServices;
import io.gossip.spring.service.OutsideDirectory;
import io.gossip.spring.service.OutsideInstance;
import io.gossip.spring.service.ServiceStatus;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the last outside instances of a service for a few seconds after they have gone. At each
 * refresh, Spring's Eureka client cancels its registration and makes a new one, while it goes on
 * serving. Thread-safe.
 */
final class LastOutsideInstances {
  static final Duration KEPT = Duration.ofSeconds(10);

  private record Kept(List<OutsideInstance> instances, long until) {}

  private final GossipServices services;
  private final LongSupplier nanoTime;
  private final Map<String, Kept> kept = new ConcurrentSkipListMap<>(String.CASE_INSENSITIVE_ORDER);
  private volatile @Nullable OutsideDirectory seen;

  LastOutsideInstances(GossipServices services, LongSupplier nanoTime) {
    this.services = services;
    this.nanoTime = nanoTime;
  }

  /**
   * Returns the outside instances to call. The last ones count only if there is no member either.
   */
  List<OutsideInstance> of(String service, boolean hasMembers) {
    List<OutsideInstance> present = current().instances(service);
    Kept last = hasMembers || !present.isEmpty() ? null : kept.get(service);
    return last == null || isOver(last) ? present : last.instances;
  }

  /** Returns the names of all services that have an instance to call, ordered. */
  Set<String> allNames() {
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

  private OutsideDirectory current() {
    OutsideDirectory now = services.outside();
    return now.equals(seen) ? now : follow();
  }

  private synchronized OutsideDirectory follow() {
    OutsideDirectory now = services.outside();
    OutsideDirectory before = Objects.requireNonNullElse(seen, now);
    for (String name : before.services()) {
      if (now.instances(name).isEmpty() && services.peek().instances(name).isEmpty()) {
        kept.put(name, new Kept(before.instances(name), nanoTime.getAsLong() + KEPT.toNanos()));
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
    kept.values().removeIf(this::isOver);
    seen = now;
    return now;
  }

  private boolean isOver(Kept last) {
    return nanoTime.getAsLong() - last.until >= 0
        || has(
            last,
            id -> NodeId.isValid(id) && services.revocations().find(new NodeId(id)).isPresent());
  }

  private static boolean has(Kept last, Predicate<String> id) {
    return last.instances.stream().anyMatch(each -> id.test(each.service().instanceId()));
  }
}
