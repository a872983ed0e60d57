package io.gossip.swim.spread;

import io.gossip.swim.SwimStats;
import io.gossip.swim.TokenBucket;
import io.gossip.swim.kernel.BandwidthShares.Share;
import io.gossip.swim.kernel.Kernel;
import io.gossip.swim.view.Peer;
import io.gossip.wire.Message;
import io.gossip.wire.PacketWriter;
import io.gossip.wire.ProbeMessage.Ack;
import io.gossip.wire.RepairMessage.DigestEntry;
import io.gossip.wire.RepairMessage.Offer;
import io.gossip.wire.Update;
import io.gossip.wire.ViewFilter;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * Answers the filters of members that {@linkplain CatchUp catch up}, with an offer of as much as
 * this node has bandwidth for.
 */
final class CatchUpAnswers {

  /** An answer looks at many members. A node gets ten filters a second on average. */
  private static final int ANSWERS_PER_SECOND = 100;

  /** So many are offered however large they are: the other member may lack only a change. */
  private static final int MIN_OFFERED = 16;

  private static final int MAX_PACKETS = 4;

  /** The bytes of an entry in an offer and of a record, without its texts. */
  private static final int BYTES_PER_MEMBER = 36;

  private final Kernel kernel;
  private final TokenBucket answers = new TokenBucket(ANSWERS_PER_SECOND, ANSWERS_PER_SECOND);

  CatchUpAnswers(Kernel kernel) {
    this.kernel = kernel;
  }

  /** Handles the filter of an active member whose view has this hash. */
  void asked(long now, Peer from, long viewHash, ViewFilter filter) {
    if (filter.leastMembers() > kernel.list.activeCount()) {
      kernel.storm.begin(now); // this node lacks members itself
    }
    if (viewHash == kernel.list.viewHash() || !kernel.outbox.hasRoom(now)) {
      return;
    }
    if (!answers.take(now, 1)) {
      kernel.stats.drop(SwimStats.Drop.LIMIT);
    } else {
      kernel.requests.whenProven(now, from, then -> answer(then, from, filter));
    }
  }

  private void answer(long now, Peer to, ViewFilter filter) {
    if (!to.isActive() || !kernel.outbox.hasRoom(now)) {
      return;
    }
    List<Peer> missing = new ArrayList<>();
    for (Peer peer : kernel.list.kept(filter.from(), filter.to())) {
      if (peer.isActive() && peer != to && filter.lacks(peer.term())) {
        missing.add(peer);
      }
    }
    if (missing.isEmpty()) {
      return;
    }
    // Members that get different parts can help each other afterwards.
    Collections.rotate(missing, kernel.random.nextInt(missing.size()));
    List<DigestEntry> offered = affordable(now, missing);
    List<Message> messages = new ArrayList<>();
    messages.add(new Ack(filter.nonce(), to.state.version()));
    Digests.slices(offered, kernel.outbox.room(to))
        .forEach(slice -> messages.add(new Offer(slice)));
    kernel.outbox.sendAll(now, to, messages, MAX_PACKETS);
  }

  private List<DigestEntry> affordable(long now, List<Peer> members) {
    int room = kernel.outbox.shares().room(now, Share.CHANGES);
    List<DigestEntry> entries = new ArrayList<>();
    for (int i = 0; i < members.size() && (room > 0 || i < MIN_OFFERED); i++) {
      entries.add(Digests.entry(members.get(i)));
      room -= estimatedBytes(members.get(i));
    }
    return entries;
  }

  private static int estimatedBytes(Peer peer) {
    int bytes = BYTES_PER_MEMBER + peer.member.id().value().length() + peer.member.zone().length();
    for (Update.Entry entry : peer.state.copy().entries()) {
      bytes += PacketWriter.sizeOf(entry);
    }
    return peer.credential == null ? bytes : bytes + 2 * PacketWriter.SIGNATURE_OVERHEAD;
  }
}
