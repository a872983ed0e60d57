package io.gossip.spring.owner;

import io.gossip.membership.NodeId;
import io.gossip.spring.service.Avoidance;
import io.gossip.spring.service.GossipInstance;
import io.gossip.spring.service.GossipServices;
import io.gossip.spring.service.ServiceDirectory;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The ownership of each service in the current view. Thread-safe. */
public final class OwnershipTable {

  private record Reading(ServiceDirectory directory, Map<String, Ownership> byService) {}

  private final GossipServices services;
  private final Supplier<NodeId> self;
  private volatile @Nullable Reading last;

  /** Reads nothing before the first look-up. */
  public OwnershipTable(GossipServices services, Supplier<NodeId> self) {
    this.services = services;
    this.self = self;
  }

  /** Returns the bean of an application that offers this service, and has no node. */
  public static KeyOwners withoutNode(String ownService) {
    return new KeyOwners(
        name -> name.equalsIgnoreCase(ownService) ? Ownership.ALONE : Ownership.NONE);
  }

  /** Returns the bean that the application uses. */
  public KeyOwners forApplication() {
    return new KeyOwners(name -> read(services.current()).getOrDefault(name, Ownership.NONE));
  }

  /** Returns all services that have an owner. The names ignore upper and lower case. */
  Map<String, Ownership> all() {
    return read(services.peek());
  }

  private Map<String, Ownership> read(ServiceDirectory directory) {
    Reading known = last;
    if (known == null || !known.directory.equals(directory)) {
      known = new Reading(directory, divide(directory, known == null ? Map.of() : known.byService));
      last = known;
    }
    return known.byService;
  }

  private Map<String, Ownership> divide(ServiceDirectory directory, Map<String, Ownership> former) {
    Map<String, List<GossipInstance>> up = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    for (GossipInstance each : directory.all()) {
      if (mayOwn(each)) {
        up.computeIfAbsent(each.service().serviceId(), name -> new ArrayList<>()).add(each);
      }
    }
    Map<String, Ownership> divided = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    up.forEach((name, instances) -> {
      // A job with the name of a web application must not take keys that calls cannot follow.
      if (instances.stream().anyMatch(GossipInstance::isRoutable)) {
        instances.removeIf(each -> !each.isRoutable());
      }
      Ownership was = former.getOrDefault(name, Ownership.NONE);
      divided.put(
          name, was.instances().equals(instances) ? was : new Ownership(instances, self.get()));
    });
    return divided;
  }

  /**
   * Only what all members see counts, so an application that never calls itself still owns keys.
   */
  private boolean mayOwn(GossipInstance instance) {
    Avoidance reason = services.whyNotListed(instance);
    return (reason == null || reason == Avoidance.SELF || reason == Avoidance.NO_PORT)
        && instance.service().weight() > 0;
  }
}
