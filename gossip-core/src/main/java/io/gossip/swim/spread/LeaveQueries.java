package io.gossip.swim.spread;

import io.gossip.membership.MemberStatus;
import io.gossip.swim.kernel.Kernel;
import io.gossip.swim.view.Peer;
import io.gossip.wire.RepairMessage.DigestEntry;
import io.gossip.wire.RepairMessage.Fetch;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * Asks other members whether members that are dead here have left. A node that is cut off while a
 * member leaves takes the leave for a death, and the view hash does not show the difference. A
 * member that knows of the leave answers with it, as it answers any fetch.
 */
final class LeaveQueries {

  private final Kernel kernel;

  LeaveQueries(Kernel kernel) {
    this.kernel = kernel;
  }

  /**
   * Asks one member about as many dead members as fit a datagram. If none is dead, nothing is
   * asked.
   */
  void ask(long now) {
    List<DigestEntry> dead = new ArrayList<>();
    for (int i = 0; i < kernel.list.departedCount(); i++) {
      if (kernel.list.departed(i).status() == MemberStatus.DEAD) {
        dead.add(Digests.entry(kernel.list.departed(i)));
      }
    }
    if (dead.isEmpty() || !kernel.outbox.hasRoom(now)) {
      return;
    }
    Collections.rotate(dead, kernel.random.nextInt(dead.size()));
    for (Peer asked : kernel.selector.pickRare(1, LeaveQueries::wouldAnswer)) {
      int count = Math.min(dead.size(), Digests.entriesIn(kernel.outbox.room(asked)));
      kernel.outbox.send(now, asked, null, new Fetch(List.copyOf(dead.subList(0, count))));
    }
  }

  /** In a large cluster most members have never probed this node, and would drop its fetch. */
  private static boolean wouldAnswer(Peer peer) {
    return peer.status() == MemberStatus.ALIVE && peer.hasPinged();
  }
}
