package io.gossip.swim.sync;

import io.gossip.swim.SwimStats;
import io.gossip.swim.TokenBucket;
import io.gossip.swim.members.EngineContext;
import io.gossip.swim.members.MembershipList;
import io.gossip.swim.members.Peer;
import io.gossip.swim.members.PendingPings;
import io.gossip.swim.members.Storm;
import io.gossip.swim.transmit.BandwidthShares.Share;
import io.gossip.swim.transmit.Outbox;
import io.gossip.wire.Message;
import io.gossip.wire.PacketWriter;
import io.gossip.wire.ProbeMessage.Ack;
import io.gossip.wire.ProbeMessage.Ping;
import io.gossip.wire.RepairMessage.DigestEntry;
import io.gossip.wire.RepairMessage.Offer;
import io.gossip.wire.Update;
import io.gossip.wire.ViewFilter;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;

/**
 * Answers the filters of members that {@linkplain CatchUp catch up}, with an offer of as much as
 * this node has bandwidth for.
 */
public final class CatchUpAnswers implements PendingPings.Sender {
  private static final int MAX_WAITING = 8;

  /** An answer looks at many members. A node gets ten filters a second on average. */
  private static final int ANSWERS_PER_SECOND = 100;

  /** So many are offered however large they are: the other member may lack only a change. */
  private static final int MIN_OFFERED = 16;

  private static final int MAX_PACKETS = 4;

  /** The bytes of an entry in an offer and of a record, without its texts. */
  private static final int BYTES_PER_MEMBER = 36;

  private record Question(Peer from, ViewFilter filter) {}

  private final Storm storm;
  private final MembershipList list;
  private final Outbox outbox;
  private final PendingPings pings;
  private final RandomGenerator random;
  private final SwimStats stats;
  private final TokenBucket answers = new TokenBucket(ANSWERS_PER_SECOND, ANSWERS_PER_SECOND);

  /** The questions whose senders have to return a nonce first, by that nonce; the oldest first. */
  private final Map<Long, Question> waiting = new LinkedHashMap<>();

  public CatchUpAnswers(EngineContext context, Storm storm, Outbox outbox) {
    this.storm = storm;
    this.list = context.list();
    this.outbox = outbox;
    this.pings = context.pings();
    this.random = context.random();
    this.stats = context.stats();
  }

  /** Handles the filter of an active member whose view has this hash. */
  public void asked(long now, Peer from, long viewHash, ViewFilter filter) {
    if (filter.leastMembers() > list.activeCount()) {
      storm.begin(now); // this node lacks members itself
    }
    if (viewHash == list.viewHash() || !outbox.hasRoom(now)) {
      return;
    }
    if (!answers.take(now, 1)) {
      stats.drop(SwimStats.Drop.LIMIT);
    } else if (from.isEchoed()) {
      answer(now, from, filter);
    } else {
      if (waiting.size() == MAX_WAITING) {
        forget(waiting.keySet().iterator().next());
      }
      long nonce = random.nextLong();
      waiting.put(nonce, new Question(from, filter));
      pings.add(nonce, this);
      outbox.sendBare(now, from.address(), new Ping(nonce, from.handle));
    }
  }

  @Override
  public PendingPings.Result acked(long now, PendingPings.Answer answer) {
    Question question = waiting.get(answer.nonce());
    if (question == null || question.from != answer.member()) {
      return PendingPings.Result.UNEXPECTED;
    }
    forget(answer.nonce());
    question.from.setEchoed(true);
    if (question.from.isActive() && outbox.hasRoom(now)) {
      answer(now, question.from, question.filter);
    }
    return PendingPings.Result.PROOF;
  }

  private void forget(long nonce) {
    waiting.remove(nonce);
    pings.remove(nonce);
  }

  private void answer(long now, Peer to, ViewFilter filter) {
    List<Peer> missing = new ArrayList<>();
    for (Peer peer : list.kept(filter.from(), filter.to())) {
      if (peer.isActive() && peer != to && filter.lacks(peer.term())) {
        missing.add(peer);
      }
    }
    if (missing.isEmpty()) {
      return;
    }
    // Members that get different parts can help each other afterwards.
    Collections.rotate(missing, random.nextInt(missing.size()));
    List<DigestEntry> offered = affordable(now, missing);
    List<Message> messages = new ArrayList<>();
    messages.add(new Ack(filter.nonce(), to.state.version()));
    Digests.slices(offered, outbox.room(to)).forEach(slice -> messages.add(new Offer(slice)));
    outbox.sendAll(now, to, messages, MAX_PACKETS);
  }

  private List<DigestEntry> affordable(long now, List<Peer> members) {
    int room = outbox.shares().room(now, Share.CHANGES);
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
