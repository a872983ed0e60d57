package io.gossip.spring.service;

import io.gossip.registry.Lease;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The instances that have registered from outside, at one moment. Immutable, and the same object
 * while they do not change. It lacks those that are revoked, those whose address another service
 * has taken, and those with the id or address of a member of the same service.
 */
public final class OutsideDirectory {
  static final OutsideDirectory EMPTY = new OutsideDirectory(List.of(), List.of(), Set.of(), null);

  final Set<String> unmarked;
  private final List<Lease> leases;
  private final List<OutsideInstance> all;
  private final Map<String, List<OutsideInstance>> callable =
      new TreeMap<>(String.CASE_INSENSITIVE_ORDER);

  OutsideDirectory(
      List<Lease> leases,
      List<OutsideInstance> instances,
      Set<String> unmarked,
      @Nullable OutsideDirectory former) {
    this.leases = leases;
    this.unmarked = unmarked;
    this.all =
        instances.stream()
            .sorted(
                Comparator.comparing((OutsideInstance each) -> each.service().serviceId())
                    .thenComparing(each -> each.service().instanceId()))
            .toList();
    for (OutsideInstance each : all) {
      if (each.isRoutable()) {
        callable.computeIfAbsent(each.service().serviceId(), name -> new ArrayList<>()).add(each);
      }
    }
    // Callers keep what they have made of a list for as long as it is the same object.
    callable.replaceAll((name, now) ->
        former != null && former.instances(name).equals(now)
            ? former.instances(name)
            : List.copyOf(now));
  }

  /**
   * Returns the instances of a service that can be called, ordered by id. The name ignores upper
   * and lower case.
   */
  public List<OutsideInstance> instances(String serviceId) {
    return callable.getOrDefault(serviceId, List.of());
  }

  /** Returns the names of the services that have an instance that can be called, ordered. */
  public Set<String> services() {
    return Collections.unmodifiableSet(callable.keySet());
  }

  /** Returns the same together with the services of the members, each once. */
  public Set<String> servicesWith(ServiceDirectory members) {
    if (callable.isEmpty()) {
      return members.services();
    }
    Set<String> names = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
    names.addAll(members.services());
    names.addAll(services());
    return names;
  }

  /** Returns all instances with any status, ordered by service and id. */
  public List<OutsideInstance> all() {
    return all;
  }

  /**
   * Returns the registrations as they were made, also those whose names or hosts no member can
   * call.
   */
  public List<Lease> leases() {
    return leases;
  }
}
