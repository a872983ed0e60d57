package io.gossip.swim.spread;

import io.gossip.membership.MemberStatus;
import io.gossip.swim.TokenBucket;
import io.gossip.swim.kernel.Alarm;
import io.gossip.swim.kernel.Kernel;
import io.gossip.swim.kernel.Requests;
import io.gossip.swim.kernel.Storm;
import io.gossip.swim.kernel.Timers;
import io.gossip.swim.view.Peer;
import io.gossip.wire.Message;
import io.gossip.wire.PacketWriter;
import io.gossip.wire.ViewFilter;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Asks one member after the other what this node lacks, as long as a {@link Storm} lasts. The
 * question is a {@link ViewFilter}. The answer is an offer, which {@link AntiEntropy} handles, so
 * each record is fetched once.
 */
final class CatchUp {
  private static final long LONGEST_PAUSE_NANOS = 100_000_000L;
  private static final long SHORTEST_PAUSE_NANOS = 15_000_000L;

  /** A filter grows with the view, so a large cluster has the longest pause. */
  private static final long PAUSE_PER_MEMBER_NANOS = 300_000L;

  private static final long ANSWER_NANOS = 1_000_000_000L;

  /** A filter that has found this many differences was worth its bytes. */
  private static final int MANY = 32;

  /** The bytes of filters that find little. They keep a long storm in a large cluster cheap. */
  private static final int BYTES_AT_ONCE = 20_000;

  private static final int BYTES_PER_SECOND = 2_000;

  private final Kernel kernel;
  private final TokenBucket budget = new TokenBucket(BYTES_AT_ONCE, BYTES_PER_SECOND);

  private final Alarm nextRound;
  private long pause = SHORTEST_PAUSE_NANOS;
  private long hashAtLastRound;
  private int foundSinceLastFilter;

  /** The handle at which the next filter begins, because the last one had no room for it. */
  private long cursor;

  CatchUp(Kernel kernel) {
    this.kernel = kernel;
    this.nextRound = kernel.timers.alarm(Timers.Scope.WHILE_STAYING, this::round);
  }

  /** Sets the timer for the next round if one is needed. It has to be called after every input. */
  void arm(long now) {
    if (!nextRound.isSet() && kernel.storm.isOn(now)) {
      nextRound.at(now + pause / 2 + kernel.random.nextLong(pause));
    }
  }

  /** Notes that an offer has shown this many differences. */
  void found(int differences) {
    foundSinceLastFilter = Math.min(MANY, foundSinceLastFilter + differences);
  }

  private void round(long now) {

    adaptPause();
    boolean isFarBehind = foundSinceLastFilter == MANY;
    if (!kernel.outbox.isWithinCap(now) || !(isFarBehind || budget.has(now, 1))) {
      return;
    }
    for (Peer member :
        kernel.selector.pickForGossip(1, peer -> peer.status() == MemberStatus.ALIVE)) {
      foundSinceLastFilter = 0;
      int bytes = ask(now, member);
      if (!isFarBehind) {
        budget.spend(now, bytes);
      }
    }
  }

  /** Rounds follow each other closely while they change the view, and then slow down. */
  private void adaptPause() {
    long least = Math.max(SHORTEST_PAUSE_NANOS, kernel.list.activeCount() * PAUSE_PER_MEMBER_NANOS);
    boolean hasChanged = kernel.list.viewHash() != hashAtLastRound;
    pause = Math.min(LONGEST_PAUSE_NANOS, hasChanged ? least : pause + pause / 2);
    hashAtLastRound = kernel.list.viewHash();
  }

  /** Sends a filter, and returns the bytes of its packet. */
  private int ask(long now, Peer member) {
    List<Message> packet = new ArrayList<>();
    int bytes = PacketWriter.OVERHEAD;
    if (!member.hasPinged()) { // it may not know this node
      packet.add(kernel.list.self().alive());
      bytes += PacketWriter.ADDRESSEE_BYTES + PacketWriter.sizeOf(packet.get(0));
    }
    // The answer begins with an ack of the filter's nonce.
    Requests.Request request =
        kernel.requests.ask(
            member,
            now + ANSWER_NANOS,
            _ -> {
              member.setEchoed(true);
              return Requests.Result.REPAIRED;
            });
    int capacity = Math.max(1, ViewFilter.capacity(kernel.outbox.room(member) - bytes));
    ViewFilter filter = nextFilter(request.nonce, capacity);
    packet.add(filter);
    kernel.outbox.sendAll(now, member, packet, packet.size());
    return bytes + PacketWriter.sizeOf(filter);
  }

  private ViewFilter nextFilter(long nonce, int capacity) {
    int filters = (kernel.list.activeCount() + capacity - 1) / capacity;
    long[] terms =
        new long[Math.min(capacity, kernel.list.activeCount() / filters + capacity / 8 + 1)];
    int count = 0;
    long from = cursor;
    cursor = 0;
    for (Peer peer : kernel.list.kept(from, -1)) {
      if (!peer.isActive()) {
        continue;
      }
      if (count == terms.length) {
        cursor = peer.handle;
        break;
      }
      terms[count++] = peer.term();
    }
    return ViewFilter.of(nonce, from, cursor - 1, Arrays.copyOf(terms, count));
  }
}
