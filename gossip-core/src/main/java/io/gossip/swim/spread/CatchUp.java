package io.gossip.swim.spread;

import io.gossip.membership.MemberStatus;
import io.gossip.swim.TokenBucket;
import io.gossip.swim.kernel.Kernel;
import io.gossip.swim.kernel.PendingPings;
import io.gossip.swim.kernel.Storm;
import io.gossip.swim.view.Peer;
import io.gossip.wire.Message;
import io.gossip.wire.PacketWriter;
import io.gossip.wire.ViewFilter;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Asks one member after the other what this node lacks, as long as a {@link Storm} lasts. The
 * question is a {@link ViewFilter}. The answer is an offer, which {@link AntiEntropy} handles, so
 * each record is fetched once.
 */
public final class CatchUp implements PendingPings.Sender {
  private static final long ROUND_NANOS = 100_000_000L;
  private static final int MAX_UNANSWERED = 8;

  /** A filter that has found so many differences was worth its bytes. */
  private static final int MANY = 32;

  /** The bytes of filters that find little. They keep a long storm in a large cluster cheap. */
  private static final int BYTES_AT_ONCE = 20_000;

  private static final int BYTES_PER_SECOND = 2_000;

  private final Kernel kernel;
  private final TokenBucket budget = new TokenBucket(BYTES_AT_ONCE, BYTES_PER_SECOND);

  /** The members whose answers may still come, by nonce; the oldest first. */
  private final Map<Long, Peer> asked = new LinkedHashMap<>();

  private boolean isArmed;
  private int foundSinceLastFilter;

  /** The handle at which the next filter begins, because the last one had no room for it. */
  private long cursor;

  public CatchUp(Kernel kernel) {
    this.kernel = kernel;
  }

  /** Sets the timer for the next round if one is needed. It has to be called after every input. */
  public void arm(long now) {
    if (!isArmed && kernel.storm.isOn(now)) {
      isArmed = true;
      kernel.timers.whileStaying(
          now + ROUND_NANOS / 2 + kernel.random.nextLong(ROUND_NANOS), this::round);
    }
  }

  /** Notes that an offer has shown this many differences. */
  public void found(int differences) {
    foundSinceLastFilter = Math.min(MANY, foundSinceLastFilter + differences);
  }

  private void round(long now) {
    isArmed = false;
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

  /** Sends a filter, and returns the bytes of its packet. */
  private int ask(long now, Peer member) {
    List<Message> packet = new ArrayList<>();
    int bytes = PacketWriter.OVERHEAD;
    if (!member.hasPinged()) { // it may not know this node
      packet.add(kernel.list.self().alive());
      bytes += PacketWriter.ADDRESSEE_BYTES + PacketWriter.sizeOf(packet.get(0));
    }
    ViewFilter filter =
        nextFilter(Math.max(1, ViewFilter.capacity(kernel.outbox.room(member) - bytes)));
    packet.add(filter);
    if (asked.size() == MAX_UNANSWERED) {
      forget(asked.keySet().iterator().next());
    }
    asked.put(filter.nonce(), member);
    kernel.pings.add(filter.nonce(), this);
    kernel.outbox.sendAll(now, member, packet, packet.size());
    return bytes + PacketWriter.sizeOf(filter);
  }

  private ViewFilter nextFilter(int capacity) {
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
    return ViewFilter.of(kernel.random.nextLong(), from, cursor - 1, Arrays.copyOf(terms, count));
  }

  /** Handles the nonce that comes in front of an offer. */
  @Override
  public PendingPings.Result acked(long now, PendingPings.Answer answer) {
    Peer member = answer.member();
    if (member == null || asked.get(answer.nonce()) != member) {
      return PendingPings.Result.UNEXPECTED;
    }
    forget(answer.nonce());
    member.setEchoed(true);
    return PendingPings.Result.REPAIRED;
  }

  private void forget(long nonce) {
    asked.remove(nonce);
    kernel.pings.remove(nonce);
  }
}
