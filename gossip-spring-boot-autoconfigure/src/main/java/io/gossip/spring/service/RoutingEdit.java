package io.gossip.spring.service;

import io.gossip.membership.NodeId;
import io.gossip.revocation.RevocationList;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Collects changes for the lists of instances that can be called. */
final class RoutingEdit {

  /** The changes for one service. */
  private static final class Change {
    final Set<GossipInstance> removed = Collections.newSetFromMap(new IdentityHashMap<>());
    final List<GossipInstance> added = new ArrayList<>();
  }

  private final @Nullable NodeId hidden;
  private final RevocationList revoked;
  private final Map<String, Change> usual = new LinkedHashMap<>();
  private final Map<String, Change> inLanes = new LinkedHashMap<>();

  /**
   * Creates an edit without changes.
   *
   * @param hidden the member that is not called; {@code null} if there is none
   */
  RoutingEdit(@Nullable NodeId hidden, RevocationList revoked) {
    this.hidden = hidden;
    this.revoked = revoked;
  }

  /** Replaces the instance that a member offered by the one that it offers now. */
  @SuppressWarnings("ReferenceEquality") // unchanged instances stay the same objects
  void replace(@Nullable GossipInstance was, @Nullable GossipInstance is) {
    if (was == is) {
      return;
    }
    if (was != null && isCalled(was)) {
      changeOf(was).removed.add(was);
    }
    if (is != null && isCalled(is)) {
      changeOf(is).added.add(is);
    }
  }

  private boolean isCalled(GossipInstance instance) {
    return instance.isRoutable()
        && !instance.member().id().equals(hidden)
        && revoked.find(instance.member()).isEmpty();
  }

  private Change changeOf(GossipInstance instance) {
    return (instance.lane() == null ? usual : inLanes)
        .computeIfAbsent(instance.service().serviceId(), id -> new Change());
  }

  /**
   * Returns the lists by service after the changes. Service names ignore upper and lower case. The
   * map is unmodifiable, and unchanged lists stay the same objects.
   */
  Map<String, List<GossipInstance>> applyTo(Map<String, List<GossipInstance>> lists) {
    return apply(usual, lists);
  }

  /** Does the same with the lists of the instances in lanes. */
  Map<String, List<GossipInstance>> applyToLanes(Map<String, List<GossipInstance>> lists) {
    return apply(inLanes, lists);
  }

  private static Map<String, List<GossipInstance>> apply(
      Map<String, Change> changes, Map<String, List<GossipInstance>> lists) {
    if (changes.isEmpty()) {
      return lists;
    }
    Map<String, List<GossipInstance>> edited = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    edited.putAll(lists);
    changes.forEach((id, change) -> {
      List<GossipInstance> list = new ArrayList<>(edited.getOrDefault(id, List.of()));
      list.removeIf(change.removed::contains);
      list.addAll(change.added);
      list.sort(ServiceDirectory.BY_INSTANCE_ID);
      edited.remove(id);
      if (!list.isEmpty()) { // the first instance decides how the name is written
        edited.put(list.get(0).service().serviceId(), List.copyOf(list));
      }
    });
    return Collections.unmodifiableMap(edited);
  }
}
