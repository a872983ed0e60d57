package io.gossip.swim;

/**
 * A rule of the failure detector that plain SWIM (Das, Gupta, Motivala, 2002) does not have. It can
 * be switched off for experiments that measure its effect, see {@link SwimConfig#rules()}.
 *
 * <p>Rules with a setting of their own are switched off by that setting: {@code streamPing}, {@code
 * deathShare} 1, {@code deafHold} 0.
 */
public enum Rule {
  /**
   * Probe interval and timeouts grow when this node's local health gets worse (LHA-Probe, Lifeguard
   * §III-A).
   */
  LOCAL_HEALTH,

  /**
   * A relay reports that its target did not answer. A relay that reports nothing makes the local
   * health of the node that asked it worse (nack, Lifeguard §III-A).
   */
  NACK,

  /**
   * A suspicion starts long and becomes shorter with each independent accuser (LHA-Suspicion,
   * Lifeguard §III-B).
   */
  CONFIRMATIONS,

  /**
   * A node that pings a suspected member tells it of the suspicion (buddy system, Lifeguard
   * §III-C).
   */
  BUDDY,

  /**
   * A node that hears no other member accuses none for a while. When it hears members again,
   * suspected members get new time to refute (ours).
   */
  DEAF_HOLD,

  /** No member is declared dead while there is unread input that might refute it (ours). */
  DRAIN_FIRST,

  /**
   * A packet from a suspected member ends the suspicion on this node, and an only accuser keeps
   * asking for one (ours).
   */
  LIFE_EVIDENCE,

  /**
   * A node that heard a member within the last period does not simply believe others that it is
   * dead. It probes the member itself (ours).
   */
  OWN_EARS,

  /**
   * A node that was paused discards its probes and lets no suspicion run out for a while (ours).
   */
  PAUSE_GUARD,

  /**
   * The reaction of a silent member's host to a TCP connection counts as evidence: refused, silent,
   * or connected without an answer (ours).
   */
  KERNEL_EVIDENCE,

  /** A member whose suspicion has run out gets a final probe on all paths (ours). */
  LAST_LOOK,

  /** One node declares only a share of the cluster dead within a few periods (ours). */
  STORM_BRAKE,

  /**
   * The timeout for an answer follows the earlier round trips instead of a fixed time (ours, after
   * RFC 6298).
   */
  ADAPTIVE_TIMEOUT,

  /** Urgent news does not wait for the next gossip round (ours). */
  EAGER_GOSSIP,

  /** A node finds out whether datagrams of the full size arrive (ours). */
  SIZE_TRIALS,

  /** A node finds out whether UDP or TCP is blocked on the way to a member (ours). */
  PATH_CHECKS
}
