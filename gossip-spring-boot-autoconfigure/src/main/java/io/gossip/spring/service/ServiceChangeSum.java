package io.gossip.spring.service;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Combines successive changes of services into one for each service. An instance that came and went
 * in between is neither added nor removed. Not thread-safe.
 */
public final class ServiceChangeSum {

  /** The changes of one service since the first one. */
  private static final class Sum {
    final Map<GossipInstance.Place, GossipInstance> added = new LinkedHashMap<>();
    final Map<GossipInstance.Place, GossipInstance> removed = new LinkedHashMap<>();
    List<GossipInstance> instances = List.of();
  }

  private final Map<String, Sum> sums = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);

  /** Adds the next change. */
  public void add(ServiceChange change) {
    Sum sum = sums.computeIfAbsent(change.serviceId(), id -> new Sum());
    for (GossipInstance instance : change.removed()) {
      if (sum.added.remove(instance.place()) == null) {
        sum.removed.put(instance.place(), instance);
      }
    }
    for (GossipInstance instance : change.added()) {
      if (sum.removed.remove(instance.place()) == null) {
        sum.added.put(instance.place(), instance);
      }
    }
    sum.instances = change.instances();
  }

  /** Returns whether there are no changes. */
  public boolean isEmpty() {
    return sums.isEmpty();
  }

  /**
   * Returns one change for each service that changed, ordered by name, and removes them from here.
   */
  public List<ServiceChange> take() {
    List<ServiceChange> changes = new ArrayList<>(sums.size());
    sums.forEach((id, sum) ->
        changes.add(
            new ServiceChange(
                id,
                List.copyOf(sum.added.values()),
                List.copyOf(sum.removed.values()),
                sum.instances)));
    sums.clear();
    return List.copyOf(changes);
  }
}
