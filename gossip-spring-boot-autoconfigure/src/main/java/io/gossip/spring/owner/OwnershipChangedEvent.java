package io.gossip.spring.owner;

import org.springframework.context.ApplicationEvent;

/**
 * Event published when keys of a service have other owners. These events come one at a time, on a
 * thread of their own. Changes that happen while a listener works are combined into the next event.
 */
public final class OwnershipChangedEvent extends ApplicationEvent {

  private static final long serialVersionUID = 1L;

  private final String serviceId;
  private final transient Ownership before;
  private final transient Ownership after;

  OwnershipChangedEvent(Object source, String serviceId, Ownership before, Ownership after) {
    super(source);
    this.serviceId = serviceId;
    this.before = before;
    this.after = after;
  }

  /** Returns the name of the service. */
  public String serviceId() {
    return serviceId;
  }

  /** Returns the owners after the last event for this service; without instances in the first. */
  public Ownership before() {
    return before;
  }

  /** Returns the new owners. */
  public Ownership after() {
    return after;
  }

  @Override
  public String toString() {
    return "OwnershipChangedEvent["
        + serviceId
        + ": from "
        + before.instances().size()
        + " to "
        + after.instances().size()
        + " instances]";
  }
}
