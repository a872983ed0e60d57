package io.gossip.spring.event;

import io.gossip.GossipNode;
import io.gossip.membership.Member;
import io.gossip.membership.Membership;
import io.gossip.spring.service.ServiceStatus;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Event published when the service of a member has changed its status, has appeared or has
 * disappeared.
 */
public final class MemberStatusChangedEvent extends GossipMemberEvent {

  private static final long serialVersionUID = 1L;

  private final transient @Nullable ServiceStatus from;
  private final transient @Nullable ServiceStatus to;

  MemberStatusChangedEvent(
      GossipNode node,
      Membership view,
      Member member,
      @Nullable ServiceStatus from,
      @Nullable ServiceStatus to) {
    super(node, view, member);
    this.from = from;
    this.to = to;
  }

  /** Returns the status before; {@code null} if there was no service. */
  public @Nullable ServiceStatus from() {
    return from;
  }

  /** Returns the status now; {@code null} if there is no service. */
  public @Nullable ServiceStatus to() {
    return to;
  }

  @Override
  public String toString() {
    return super.toString()
        + " from "
        + Objects.toString(from, "no service")
        + " to "
        + Objects.toString(to, "no service");
  }
}
