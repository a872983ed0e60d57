package io.gossip.spring.event;

import io.gossip.GossipNode;
import io.gossip.spring.service.OutsideInstance;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Instances that are no members have registered, changed or gone. One event can stand for many
 * changes.
 */
public final class OutsideInstancesChangedEvent extends GossipEvent {
  private static final long serialVersionUID = 1L;

  private final transient List<OutsideInstance> added = new ArrayList<>();
  private final transient List<OutsideInstance> changed = new ArrayList<>();
  private final transient Map<List<String>, OutsideInstance> removed = new LinkedHashMap<>();

  OutsideInstancesChangedEvent(
      GossipNode node, List<OutsideInstance> before, List<OutsideInstance> after) {
    super(node, node.members());
    before.forEach(each -> removed.put(name(each), each));
    for (OutsideInstance each : after) {
      OutsideInstance former = removed.remove(name(each));
      if (!each.equals(former)) {
        (former == null ? added : changed).add(each);
      }
    }
  }

  /** Returns the instances that are new to this application, with any status. */
  public List<OutsideInstance> added() {
    return List.copyOf(added);
  }

  /** Returns the instances that have another status, address or metadata, as they are now. */
  public List<OutsideInstance> changed() {
    return List.copyOf(changed);
  }

  /** Returns the instances that are no longer listed. */
  public List<OutsideInstance> removed() {
    return List.copyOf(removed.values());
  }

  private static List<String> name(OutsideInstance instance) {
    return List.of(
        instance.application(), instance.service().serviceId(), instance.service().instanceId());
  }
}
