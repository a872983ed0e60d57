package io.gossip.spring.transition;

import io.gossip.membership.MembershipEvent;
import java.util.Map;
import java.util.Objects;

/** The kinds of transitions. */
public enum TransitionType {
  /** A member is new, or has returned after it had failed or left. */
  JOINED,
  /** A member changed its address, its zone, or the status, version or name of its service. */
  UPDATED,
  /** A member has restarted: a new process has its id. */
  RESTARTED,
  /** A member did not answer and came under suspicion. */
  SUSPECTED,
  /** A suspected member has shown that it is alive. */
  RECOVERED,
  /** A member was declared dead. */
  FAILED,
  /** A member left on purpose. */
  LEFT,
  /** A member that had failed or left is forgotten. */
  FORGOTTEN,
  /** This node can no longer reach a zone or region. */
  ZONE_UNREACHABLE,
  /** This node can reach a zone or region again. */
  ZONE_REACHABLE,
  /** This node hears no other member, or only few. */
  ISOLATED,
  /** This node hears most of the other members. */
  CONNECTED,
  /** Another running process has the id of this node. */
  CONFLICT,
  /** Events were dropped because they came too fast, or this node has started again. */
  RESYNC;

  private static final Map<Class<?>, TransitionType> BY_EVENT =
      Map.ofEntries(
          Map.entry(MembershipEvent.Joined.class, JOINED),
          Map.entry(MembershipEvent.Updated.class, UPDATED),
          Map.entry(MembershipEvent.Restarted.class, RESTARTED),
          Map.entry(MembershipEvent.Suspected.class, SUSPECTED),
          Map.entry(MembershipEvent.Recovered.class, RECOVERED),
          Map.entry(MembershipEvent.Failed.class, FAILED),
          Map.entry(MembershipEvent.Left.class, LEFT),
          Map.entry(MembershipEvent.Forgotten.class, FORGOTTEN),
          Map.entry(MembershipEvent.ZoneUnreachable.class, ZONE_UNREACHABLE),
          Map.entry(MembershipEvent.ZoneReachable.class, ZONE_REACHABLE),
          Map.entry(MembershipEvent.Isolated.class, ISOLATED),
          Map.entry(MembershipEvent.Connected.class, CONNECTED),
          Map.entry(MembershipEvent.Conflict.class, CONFLICT));

  /** Returns the kind of an event, for use in a {@code switch}. It is never {@link #RESYNC}. */
  public static TransitionType of(MembershipEvent event) {
    return Objects.requireNonNull(BY_EVENT.get(event.getClass()));
  }
}
