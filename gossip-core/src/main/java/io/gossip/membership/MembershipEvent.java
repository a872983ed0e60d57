package io.gossip.membership;

import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A change of a node's view of the cluster. Each change is published once, after the view has
 * changed, and in the order of the changes.
 *
 * <p>The events of one member come in this order: {@code Joined (Updated | Suspected | Recovered |
 * Restarted)* (Failed | Left)}, then {@code Forgotten}, or {@code Joined} again if the member comes
 * back. {@code ZoneUnreachable} replaces the {@code Suspected} events of all members that it names,
 * and {@code ZoneReachable} replaces their {@code Recovered} events.
 */
public sealed interface MembershipEvent {

  /** Returns the member that the event is about, as it is after the event. */
  Member member();

  /**
   * A member is new in the view, or has come back after it had failed or left.
   *
   * @param previous the last record with this id; {@code null} if the id is new or forgotten
   */
  record Joined(Member member, @Nullable Member previous) implements MembershipEvent {

    /** Returns whether the member had failed or left, and has come back with a new process. */
    public boolean isRestart() {
      return previous != null && previous.generation() < member.generation();
    }
  }

  /**
   * A member has changed its state, address or zone.
   *
   * @param previous the member as it was before
   */
  record Updated(Member member, Member previous) implements MembershipEvent {}

  /**
   * A member has restarted: a new process has its id. The previous process had not been declared
   * dead, and had not left.
   *
   * @param previous the last record of the previous process
   */
  record Restarted(Member member, Member previous) implements MembershipEvent {}

  /**
   * A member did not answer and is suspected of having failed.
   *
   * @param accusations the accusers with their evidence; at least one
   * @param trail the evidence that led to this event, the latest entry last
   */
  record Suspected(Member member, List<Accusation> accusations, List<TrailEntry> trail)
      implements MembershipEvent {

    /** Returns the reason as a sentence without a full stop. */
    public String reason() {
      return Reasons.suspected(accusations, trail);
    }
  }

  /**
   * A suspected member has shown that it is alive.
   *
   * @param trail the evidence against the member and the evidence that refuted it, the latest entry
   *     last
   */
  record Recovered(Member member, List<TrailEntry> trail) implements MembershipEvent {

    /** Returns the reason as a sentence without a full stop. */
    public String reason() {
      return Reasons.recovered(trail);
    }
  }

  /**
   * A member was declared dead.
   *
   * @param accusations the accusers with their evidence; can be empty if another member declared it
   *     dead
   * @param detection time from the first suspicion on this node until the member was declared dead
   * @param sinceFirstSign time from the first sign of the failure on this node until the member was
   *     declared dead; at least {@code detection}. The first sign is the start of an unanswered
   *     ping, the end of a connection, or an accusation by another member
   * @param trail the evidence that led to this event, the latest entry last
   */
  record Failed(
      Member member,
      List<Accusation> accusations,
      Duration detection,
      Duration sinceFirstSign,
      List<TrailEntry> trail)
      implements MembershipEvent {

    /** Returns the reason as a sentence without a full stop. */
    public String reason() {
      return Reasons.failed(accusations, sinceFirstSign, trail);
    }
  }

  /**
   * A member has left the cluster on purpose. If this node has declared it dead and learns of the
   * leave only later, the view changes without this event.
   */
  record Left(Member member) implements MembershipEvent {}

  /** A member that had failed or left is no longer remembered. */
  record Forgotten(Member member) implements MembershipEvent {}

  /**
   * A zone or region is cut off from this node: its members are suspected. For some time, a missing
   * answer alone is not enough to declare one of them dead.
   *
   * @param member this node
   * @param zone name of the zone or region; the name of a region is the part before the first slash
   *     in the names of its zones
   * @param members the members that are suspected because of this, ordered by id; some may have
   *     been suspected before
   */
  record ZoneUnreachable(Member member, String zone, List<Member> members)
      implements MembershipEvent {}

  /**
   * A zone or region is no longer cut off from this node.
   *
   * @param member this node
   * @param zone name of the zone or region
   * @param members the members that are no longer suspected, because there was no other reason to
   *     suspect them; ordered by id
   */
  record ZoneReachable(Member member, String zone, List<Member> members)
      implements MembershipEvent {}

  /**
   * This node hears no other member, or suspects most of them, although it knows other members or
   * has seeds. It keeps its last view.
   */
  record Isolated(Member member) implements MembershipEvent {}

  /**
   * This node hears most of the other members, for the first time or again after it was isolated.
   */
  record Connected(Member member) implements MembershipEvent {}

  /**
   * Another running process has the id of this node and is newer. This node no longer announces
   * itself.
   *
   * @param other address at which the other process listens
   */
  record Conflict(Member member, InetSocketAddress other) implements MembershipEvent {}
}
