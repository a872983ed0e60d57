package io.gossip.swim.suspicion;

import io.gossip.membership.MemberStatus;
import io.gossip.swim.SwimStats;
import io.gossip.swim.SwimStats.Drop;
import io.gossip.swim.members.EngineContext;
import io.gossip.swim.members.PacketOrigin;
import io.gossip.swim.members.Peer;
import io.gossip.swim.members.PendingPings;
import io.gossip.swim.members.Timers;
import io.gossip.swim.members.Tombstones;
import io.gossip.swim.members.Tombstones.Tombstone;
import io.gossip.swim.transmit.Outbox;
import io.gossip.swim.transmit.StreamPings;
import io.gossip.wire.ProbeMessage.Ping;
import io.gossip.wire.Update;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Checks members that were declared dead and say that they are alive. Before a member is taken
 * back, this node pings it at its announced address, over UDP and TCP. Otherwise a member that can
 * send, but cannot be reached, would be declared dead and come back again and again.
 */
public final class ReturnChecks implements PendingPings.Sender, StreamPings.Caller {

  /** Takes back a member that has answered at its announced address. */
  public interface Listener {
    void returned(long now, Update.Alive record);
  }

  private static final int MOST = 64;
  private static final long[] PING_AT_NANOS = {0, 150_000_000L, 400_000_000L};
  private static final long END_NANOS = 1_500_000_000L;

  private final PacketOrigin source;
  private final Tombstones tombstones;
  private final StreamPings streamPings;
  private final Outbox outbox;
  private final Timers timers;
  private final PendingPings pings;
  private final RandomGenerator random;
  private final SwimStats stats;

  private @Nullable Listener listener;

  /** The records of the members that are being checked, by the nonce of their pings. */
  private final Map<Long, Update.Alive> asked = new LinkedHashMap<>();

  public ReturnChecks(
      EngineContext context,
      PacketOrigin source,
      Tombstones tombstones,
      StreamPings streamPings,
      Outbox outbox) {
    this.source = source;
    this.tombstones = tombstones;
    this.streamPings = streamPings;
    this.outbox = outbox;
    this.timers = context.timers();
    this.pings = context.pings();
    this.random = context.random();
    this.stats = context.stats();
  }

  /**
   * Returns whether a check is needed: the record would bring back a member that was declared dead,
   * and comes from that member. A record from another member needs no check here, because that
   * member has done it.
   *
   * @param known the member that this node has under the record's id
   */
  boolean areNeeded(Update.Alive update, @Nullable Peer known) {
    if (known == null ? tombstones.size() == 0 : known.status() != MemberStatus.DEAD) {
      return false; // the usual case, which needs no hash for the handle
    }
    long handle = update.handle();
    if (source.isOtherThan(handle)) {
      return false;
    }
    if (known == null) {
      Tombstone end = tombstones.find(handle);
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
    return peer.status() == MemberStatus.DEAD && !source.isOtherThan(peer.handle);
  }

  /**
   * Begins to ping a member at the address in its record, unless such a check is running. The pings
   * are not sent as a direct reply: they may be longer than the packet of an unknown sender.
   */
  void ask(long now, Update.Alive record) {
    for (Update.Alive other : asked.values()) {
      if (other.handle() == record.handle() && other.address().equals(record.address())) {
        return;
      }
    }
    if (asked.size() >= MOST) {
      stats.drop(Drop.LIMIT);
      return;
    }
    long nonce = random.nextLong();
    asked.put(nonce, record);
    pings.add(nonce, this);
    for (int i = 0; i < PING_AT_NANOS.length; i++) {
      int step = i;
      timers.whileStaying(now + PING_AT_NANOS[i], then -> step(then, nonce, step));
    }
    timers.whileStaying(now + END_NANOS, then -> step(then, nonce, PING_AT_NANOS.length));
  }

  /** Sends the next ping, or ends the check. */
  void step(long now, long nonce, int step) {
    Update.Alive record = asked.get(nonce);
    if (record == null) {
      return;
    }
    if (step == PING_AT_NANOS.length) {
      remove(nonce);
      return;
    }
    outbox.sendBare(now, record.address(), new Ping(nonce, record.handle()));
    if (step == 1) {
      streamPings.ping(
          record.address(), nonce, record.handle(), now + END_NANOS - PING_AT_NANOS[1], this);
    }
  }

  @Override
  public PendingPings.Result acked(long now, PendingPings.Answer answer) {
    Update.Alive record = asked.get(answer.nonce());
    if (record == null
        || record.handle() != answer.handle()
        || !record.address().equals(answer.from())) {
      return PendingPings.Result.UNEXPECTED;
    }
    remove(answer.nonce());
    takeBack(now, record);
    return PendingPings.Result.PROOF;
  }

  @Override
  public void ended(long now, StreamPings.Outcome outcome) {
    Update.Alive record = outcome.evidence() == null ? remove(outcome.nonce()) : null;
    if (record != null) {
      takeBack(now, record);
    }
  }

  private Update.@Nullable Alive remove(long nonce) {
    pings.remove(nonce);
    return asked.remove(nonce);
  }

  private void takeBack(long now, Update.Alive record) {
    if (listener != null) {
      listener.returned(now, record);
    }
  }

  /** Sets the part that takes members back; it is made after this one. */
  public void listener(Listener other) {
    listener = other;
  }
}
