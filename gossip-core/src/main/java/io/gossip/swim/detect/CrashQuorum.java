package io.gossip.swim.detect;

import io.gossip.membership.MemberStatus;
import io.gossip.swim.kernel.Kernel;
import io.gossip.swim.view.CompactTrailEntry.Note;
import io.gossip.swim.view.Peer;
import io.gossip.swim.view.Suspicion;
import io.gossip.wire.Update;
import java.util.List;

/**
 * Decides when a crash is proven, and which members look for evidence of it themselves. A refused
 * connection shows that the process is gone; a missing answer does not. Two members must have been
 * refused, because a firewall between one pair of members may refuse as well. One is enough in a
 * cluster of up to three.
 */
final class CrashQuorum {

  /** The observers of a crash that are enough in a cluster of any size. */
  private static final int OBSERVERS = 2;

  /**
   * The number of members that probe an accused member themselves: those that follow it in the
   * order of handles.
   */
  private static final int FOLLOWERS = 3;

  private static final int SMALL_CLUSTER = 128;

  private final Kernel kernel;
  private final ConfirmationPolicy confirmationPolicy;

  CrashQuorum(Kernel kernel, ConfirmationPolicy confirmationPolicy) {
    this.kernel = kernel;
    this.confirmationPolicy = confirmationPolicy;
  }

  /** Returns whether one of the accusations has evidence of a crash. */
  static boolean hasCrashEvidence(List<Update.Charge> charges) {
    for (int i = 0; i < charges.size(); i++) {
      if (charges.get(i).evidence().showsCrash()) {
        return true;
      }
    }
    return false;
  }

  /** Returns how many observers of a crash are remembered: as many as can be needed. */
  int rememberedObservers() {
    return confirmationPolicy.requiresSeveralObservers()
        ? ConfirmationPolicy.CRASH_OBSERVERS_NEEDED
        : OBSERVERS;
  }

  /** Returns how many members have to find a crash until it is proven. */
  int observersNeeded(long now) {
    int members = kernel.list.activeCount();
    return members <= 3 || kernel.isolation.isConsideredAlone(now, members) ? 1 : OBSERVERS;
  }

  /**
   * Returns whether the crash is proven. Where members sign, two of them may still lie together. So
   * more are needed there, unless this node has found the crash itself.
   */
  boolean isProven(long now, Suspicion running) {
    if (confirmationPolicy.requiresSeveralObservers() && !running.isFoundHere()) {
      return confirmationPolicy.hasEnoughCrashObservers(now, running.charges());
    }
    return running.crashObservers() >= observersNeeded(now);
  }

  /**
   * Returns whether this node has to broadcast these accusations, because it has found the crash
   * itself. Where members sign, all of them may do that, so only its neighbours broadcast it.
   */
  boolean isFirstToTell(Peer peer, List<Update.Charge> charges) {
    for (Update.Charge charge : charges) {
      if (charge.accuser() == kernel.list.self().handle && charge.evidence().showsCrash()) {
        return !confirmationPolicy.requiresSeveralObservers()
            || isFollowerOf(peer)
            || kernel.list.preceding(peer, FOLLOWERS).contains(kernel.list.self());
      }
    }
    return false;
  }

  /** Returns whether this node should probe a member itself because others have found a crash. */
  boolean shouldProbeCrash(Peer peer) {
    return isFollowerOf(peer) || needsOwnEvidence(peer);
  }

  /**
   * Returns whether the accusations of others are no proof and the cluster is small. Then all its
   * members probe the accused one themselves.
   */
  private boolean needsOwnEvidence(Peer peer) {
    Suspicion running = peer.suspicion();
    return confirmationPolicy.requiresSeveralObservers()
        && running != null
        && running.crashObservers() >= OBSERVERS
        && kernel.list.activeCount() <= SMALL_CLUSTER;
  }

  /**
   * Returns whether this node is one of the three that follow the member in the order of handles.
   * These probe the member themselves when others accuse it.
   */
  boolean isFollowerOf(Peer peer) {
    int seen = 0;
    for (int pass = 0; pass < 2; pass++) {
      for (Peer next : pass == 0 ? kernel.list.kept(peer.handle) : kernel.list.kept(0)) {
        if (next == kernel.list.self()) {
          return true;
        }
        if (next.status() == MemberStatus.ALIVE && ++seen == FOLLOWERS) {
          return false;
        }
      }
    }
    return false;
  }

  /**
   * Returns whether this node has to broadcast a death. All members may prove a crash from the same
   * accusations.
   */
  boolean broadcastsDeath(Peer peer, List<Update.Charge> charges, Note how) {
    return switch (how) {
      case PROVEN -> isFollowerOf(peer) || isFirstToTell(peer, charges);
      case TOLD -> isFirstToTell(peer, charges);
      default -> true;
    };
  }
}
