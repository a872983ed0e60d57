package io.gossip.swim.detect;

import io.gossip.membership.MemberStatus;
import io.gossip.swim.SwimStats.Drop;
import io.gossip.swim.kernel.Kernel;
import io.gossip.swim.kernel.ReachCheck;
import io.gossip.swim.view.Peer;
import io.gossip.swim.view.Tombstones.Tombstone;
import io.gossip.wire.Update;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Checks members that were declared dead and say that they are alive. Before a member is taken
 * back, this node pings it at its announced address, over UDP and TCP. Otherwise a member that can
 * send, but cannot be reached, would be declared dead and come back again and again.
 */
final class ReturnChecks {

  /** Takes back a member that has answered at its announced address. */
  interface Listener {
    void returned(long now, Update.Alive record);
  }

  private static final int MOST = 64;
  private static final long END_NANOS = 1_500_000_000L;

  private final Kernel kernel;

  private final Listener listener;

  /** The records of the members that are being checked. */
  private final List<Update.Alive> asked = new ArrayList<>();

  ReturnChecks(Kernel kernel, Listener listener) {
    this.listener = listener;
    this.kernel = kernel;
  }

  /**
   * Returns whether a check is needed: the record would bring back a member that was declared dead,
   * and comes from that member. A record from another member needs no check here, because that
   * member has done it.
   *
   * @param known the member that this node has under the record's id
   */
  boolean areNeeded(Update.Alive update, @Nullable Peer known) {
    if (known == null ? kernel.tombstones.size() == 0 : known.status() != MemberStatus.DEAD) {
      return false; // the usual case, which needs no hash for the handle
    }
    long handle = update.handle();
    if (kernel.origin.isOtherThan(handle)) {
      return false;
    }
    if (known == null) {
      Tombstone end = kernel.tombstones.find(handle);
      return end != null
          && end.status() == MemberStatus.DEAD
          && Integer.compareUnsigned(update.incarnation(), end.incarnation()) > 0;
    }
    return handle == known.handle
        ? Integer.compareUnsigned(update.incarnation(), known.incarnation()) > 0
        : update.generation() > known.member.generation();
  }

  /** Returns whether a check is needed before a higher incarnation brings this member back. */
  boolean areNeeded(Peer peer) {
    return peer.status() == MemberStatus.DEAD && !kernel.origin.isOtherThan(peer.handle);
  }

  /** Begins to ping a member at the address in its record, unless such a check is running. */
  void ask(long now, Update.Alive record) {
    for (Update.Alive other : asked) {
      if (other.handle() == record.handle() && other.address().equals(record.address())) {
        return;
      }
    }
    if (asked.size() >= MOST) {
      kernel.stats.drop(Drop.LIMIT);
      return;
    }
    asked.add(record);
    ReachCheck.begin(
        kernel,
        now,
        record,
        END_NANOS,
        (then, isReached) -> {
          asked.remove(record);
          if (isReached) {
            listener.returned(then, record);
          }
        });
  }
}
