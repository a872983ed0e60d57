package io.gossip.swim.detect;

import io.gossip.membership.MemberStatus;
import io.gossip.membership.MembershipEvent;
import io.gossip.swim.kernel.Kernel;
import io.gossip.swim.view.Credential;
import io.gossip.swim.view.Peer;
import io.gossip.swim.view.Tombstones.Tombstone;
import java.util.ArrayList;
import java.util.List;

/** Forgets departed members: after a while, when the application asks for it, or to make room. */
public final class DepartedCleanup {

  /**
   * The least time between two searches for a departed member in a full view, however many nodes
   * want to join.
   */
  private static final long LOOK_AGAIN_NANOS = 100_000_000L;

  private final Kernel kernel;
  private long fullUntil = Long.MIN_VALUE;

  public DepartedCleanup(Kernel kernel) {
    this.kernel = kernel;
  }

  /** Forgets a departed member and keeps a tombstone of it. */
  public void forget(long now, Peer departed) {
    kernel.list.remove(now, departed);
    kernel.tombstones.add(
        new Tombstone(
            departed.handle,
            departed.member.id(),
            departed.member.generation(),
            departed.incarnation(),
            departed.status(),
            departed.since,
            departed.left().signature()));
    kernel.events.add(new MembershipEvent.Forgotten(departed.member));
  }

  /**
   * Forgets members and tombstones that are too old. Rumors about them are removed too. They still
   * wait if this node had no other member to send them to.
   */
  public void forgetOld(long now) {
    long departedBefore = now - kernel.config.departedRetention().toNanos();
    List<Peer> old = new ArrayList<>();
    for (int i = 0; i < kernel.list.departedCount(); i++) {
      Peer peer = kernel.list.departed(i);
      if (peer.since < departedBefore && peer != kernel.list.self()) {
        old.add(peer);
      }
    }
    for (Peer peer : old) {
      forget(now, peer);
    }
    for (Tombstone end :
        kernel.tombstones.removeBefore(now - kernel.config.tombstoneRetention().toNanos())) {
      kernel.rumors.remove(end.handle());
    }
  }

  /**
   * Returns whether one more member can be kept. In a full view a departed member is forgotten to
   * make room. First choice is one that has left, then one that this node has never heard, as is
   * the case for invented members, then one that is dead. Of each kind it is the one that departed
   * first. Its tombstone stays.
   */
  public boolean hasRoom(long now) {
    if (kernel.list.size() < kernel.config.maxMembers()) {
      return true;
    }
    if (now < fullUntil) {
      return false;
    }
    Peer first = null;
    for (int i = 0; i < kernel.list.departedCount(); i++) {
      Peer peer = kernel.list.departed(i);
      if (peer != kernel.list.self()
          && canMakeRoom(peer)
          && (first == null || isBefore(peer, first))) {
        first = peer;
      }
    }
    if (first == null) {
      fullUntil = now + LOOK_AGAIN_NANOS;
      return false;
    }
    forget(now, first);
    return true;
  }

  /**
   * Returns whether nothing is lost but the member's record. The id of a member that signs may be
   * reserved for its key: without the record another member could take the id.
   */
  private static boolean canMakeRoom(Peer peer) {
    Credential credential = peer.credential;
    return credential == null
        || peer.lastHeard() == Peer.NEVER
        || (peer.status() == MemberStatus.LEFT && !credential.owner().isLasting());
  }

  private static boolean isBefore(Peer peer, Peer other) {
    int difference = rank(peer) - rank(other);
    return difference < 0 || (difference == 0 && peer.since < other.since);
  }

  private static int rank(Peer peer) {
    return peer.status() == MemberStatus.LEFT ? 0 : peer.lastHeard() == Peer.NEVER ? 1 : 2;
  }
}
