package io.gossip.spring.event;

import io.gossip.GossipNode;
import io.gossip.membership.Membership;
import io.gossip.revocation.Revocation;
import io.gossip.spring.service.RevocationChange;
import java.util.List;

/** Revocations have begun or ended. The events of the services that this changes follow. */
public final class RevocationsChangedEvent extends GossipEvent {

  private static final long serialVersionUID = 1L;

  private final transient RevocationChange change;

  RevocationsChangedEvent(GossipNode node, Membership view, RevocationChange change) {
    super(node, view);
    this.change = change;
  }

  /** Returns the revocations that are new to this application. */
  public List<Revocation> added() {
    return change.added();
  }

  /** Returns the revocations that were lifted or have expired. */
  public List<Revocation> removed() {
    return change.removed();
  }
}
