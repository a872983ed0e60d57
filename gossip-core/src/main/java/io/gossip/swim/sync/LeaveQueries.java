package io.gossip.swim.sync;

import io.gossip.membership.MemberStatus;
import io.gossip.swim.members.EngineContext;
import io.gossip.swim.members.MembershipList;
import io.gossip.swim.members.Peer;
import io.gossip.swim.members.PeerSelector;
import io.gossip.swim.transmit.Outbox;
import io.gossip.wire.RepairMessage.DigestEntry;
import io.gossip.wire.RepairMessage.Fetch;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.random.RandomGenerator;

/**
 * Asks other members whether members that are dead here have left. A node that is cut off while a
 * member leaves takes the leave for a death, and the view hash does not show the difference. A
 * member that knows of the leave answers with it, as it answers any fetch.
 */
public final class LeaveQueries {

  private final MembershipList list;
  private final PeerSelector selector;
  private final Outbox outbox;
  private final RandomGenerator random;

  public LeaveQueries(EngineContext context, PeerSelector selector, Outbox outbox) {
    this.list = context.list();
    this.selector = selector;
    this.outbox = outbox;
    this.random = context.random();
  }

  /**
   * Asks one member about as many dead members as fit a datagram. If none is dead, nothing is
   * asked.
   */
  void ask(long now) {
    List<DigestEntry> dead = new ArrayList<>();
    for (int i = 0; i < list.departedCount(); i++) {
      if (list.departed(i).status() == MemberStatus.DEAD) {
        dead.add(Digests.entry(list.departed(i)));
      }
    }
    if (dead.isEmpty() || !outbox.hasRoom(now)) {
      return;
    }
    Collections.rotate(dead, random.nextInt(dead.size()));
    for (Peer asked : selector.pickRare(1, LeaveQueries::wouldAnswer)) {
      int count = Math.min(dead.size(), Digests.entriesIn(outbox.room(asked)));
      outbox.send(now, asked, null, new Fetch(List.copyOf(dead.subList(0, count))));
    }
  }

  /** In a large cluster most members have never probed this node, and would drop its fetch. */
  private static boolean wouldAnswer(Peer peer) {
    return peer.status() == MemberStatus.ALIVE && peer.hasPinged();
  }
}
