package io.gossip.swim.explain;

import io.gossip.membership.MemberStatus;
import io.gossip.swim.view.MembershipList;
import io.gossip.swim.view.Peer;
import org.jspecify.annotations.Nullable;

/**
 * The claims of other members that this node is dead, and whether they say something about this
 * node. A member that is cut off takes all others for dead, so its word alone does not.
 */
final class DeathClaims {
  private static final long SECOND = 1_000_000_000L;

  /** The longest pause within a series of claims. A member repeats its claim at each ping. */
  private static final long PAUSE_NANOS = 3 * SECOND;

  /** The length of a series that shows that the refutations of this node have no effect. */
  private static final long LASTING_NANOS = 5 * SECOND;

  /** The time within which the claims of two members confirm each other. */
  private static final long CONFIRMED_NANOS = 10 * SECOND;

  private static final long LONG_AGO = Long.MIN_VALUE / 2;

  private final MembershipList list;
  private long firstAt = LONG_AGO;
  private long lastAt = LONG_AGO;
  private @Nullable Peer claimant;

  /** The time of the last claim of another member than {@link #claimant}. */
  private long otherClaimantAt = LONG_AGO;

  DeathClaims(MembershipList list) {
    this.list = list;
  }

  /** Notes that a member says that this node is dead. */
  void add(long now, Peer sender) {
    if (now - lastAt > PAUSE_NANOS) {
      firstAt = now;
    }
    if (claimant != null && !claimant.member.id().equals(sender.member.id())) {
      otherClaimantAt = lastAt;
    }
    claimant = sender;
    lastAt = now;
  }

  /** Returns when a member last said so. */
  long lastAt() {
    return lastAt;
  }

  /**
   * Returns whether others keep saying that this node is dead although it refutes that. Then they
   * do not reach it at the address that it announces.
   */
  boolean showUnreachable(long now) {
    return now - lastAt <= PAUSE_NANOS && isLasting() && isConfirmed();
  }

  /** Returns whether the last claims were the view of the cluster, and not of one member only. */
  boolean showDeath() {
    Peer only = claimant;
    return isConfirmed() || (only != null && !isLasting() && hasStayedInCluster(only));
  }

  private boolean isLasting() {
    return lastAt - firstAt >= LASTING_NANOS;
  }

  /** Returns whether a second member has said so, or no second member is alive that could. */
  private boolean isConfirmed() {
    if (lastAt - otherClaimantAt <= CONFIRMED_NANOS) {
      return true;
    }
    for (int i = 0; i < list.activeCount(); i++) {
      Peer other = list.active(i);
      if (other != list.self() && other != claimant && other.status() == MemberStatus.ALIVE) {
        return false;
      }
    }
    return true;
  }

  private boolean hasStayedInCluster(Peer member) {
    boolean seesOnlyItself = member.viewHash() == member.term();
    return member.status() == MemberStatus.ALIVE && member.since <= firstAt && !seesOnlyItself;
  }
}
