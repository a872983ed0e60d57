package io.gossip.spring.event;

import io.gossip.GossipNode;
import io.gossip.membership.Membership;
import io.gossip.spring.service.GossipInstance;
import io.gossip.spring.service.ServiceChange;
import java.util.List;

/**
 * Event published when the instances of a service have changed for its callers: an instance was
 * added or removed, or has another weight, zone, version or other metadata. An instance that only
 * changed its metadata is in neither {@link #added()} nor {@link #removed()}.
 */
public final class ServiceInstancesChangedEvent extends GossipNodeEvent {

  private static final long serialVersionUID = 1L;

  private final transient ServiceChange change;

  ServiceInstancesChangedEvent(GossipNode node, Membership view, ServiceChange change) {
    super(node, view);
    this.change = change;
  }

  ServiceChange change() {
    return change;
  }

  /** Returns the name of the service. */
  public String serviceId() {
    return change.serviceId();
  }

  /** Returns the instances that can be called now and could not be called before. */
  public List<GossipInstance> added() {
    return change.added();
  }

  /** Returns the instances that can no longer be called, as they were before the change. */
  public List<GossipInstance> removed() {
    return change.removed();
  }

  /**
   * Returns all instances that can be called now, ordered by instance id. Instances under suspicion
   * are included.
   */
  public List<GossipInstance> instances() {
    return change.instances();
  }

  @Override
  public String toString() {
    return "ServiceInstancesChangedEvent["
        + serviceId()
        + ": "
        + change.instances().size()
        + " instances, "
        + change.added().size()
        + " added, "
        + change.removed().size()
        + " removed]";
  }
}
