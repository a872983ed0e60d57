package io.gossip.swim.join;

import io.gossip.swim.view.MembershipList;
import io.gossip.swim.view.Peer;
import io.gossip.wire.Message;
import io.gossip.wire.Update;
import java.util.List;

/**
 * Finds out whether one join at a seed unites two clusters. It does if this node has a cluster
 * already, and the seed is not part of it.
 */
final class MergeCheck {
  private final MembershipList list;
  private final boolean wasAlone;

  /**
   * The members that this node had at this time are its own cluster, and did not come through this
   * join; {@link Peer#NEVER} if it has had none.
   */
  private long ownClusterAt;

  private boolean isDecided;

  MergeCheck(long now, MembershipList list) {
    this.list = list;
    this.wasAlone = list.activeCount() == 1;
    this.ownClusterAt = wasAlone ? Peer.NEVER : now;
  }

  /** Notes that this node gets members through some join. */
  void membersArrived(long now) {
    if (wasAlone) {
      ownClusterAt = now;
    }
  }

  /**
   * Returns whether the join is a merge. Only the first call decides; later ones return {@code
   * false}.
   *
   * @param page the first page of the seed, which has not been applied yet
   */
  boolean decide(long seed, List<Message> page) {
    boolean isOpen = !isDecided && ownClusterAt != Peer.NEVER;
    isDecided = true;
    // A node that starts may get only a few members from each seed, so any of them counts. But a
    // seed that a whole cluster asks at once may list that cluster already.
    return isOpen && !isOwn(seed) && !(wasAlone && page.stream().anyMatch(this::isOwn));
  }

  /** Returns whether this node was alone, and has got to know the seed through another join. */
  boolean cameWithOtherSeed(long seed) {
    return wasAlone && isOwn(seed);
  }

  private boolean isOwn(Message message) {
    return message instanceof Update.Alive record && isOwn(record.handle());
  }

  private boolean isOwn(long handle) {
    Peer known = list.find(handle);
    return known != null && known != list.self() && known.since <= ownClusterAt;
  }
}
