package io.gossip.swim.detect;

import io.gossip.membership.MemberStatus;
import io.gossip.swim.SwimStats.Drop;
import io.gossip.swim.kernel.Kernel;
import io.gossip.swim.kernel.PendingPings;
import io.gossip.swim.kernel.StreamPings;
import io.gossip.swim.view.Peer;
import io.gossip.swim.view.Tombstones.Tombstone;
import io.gossip.wire.ProbeMessage.Ping;
import io.gossip.wire.Update;
import java.util.LinkedHashMap;
import java.util.Map;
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

  private final Kernel kernel;

  private final Listener listener;

  /** The records of the members that are being checked, by the nonce of their pings. */
  private final Map<Long, Update.Alive> asked = new LinkedHashMap<>();

  public ReturnChecks(Kernel kernel, Listener listener) {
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
      kernel.stats.drop(Drop.LIMIT);
      return;
    }
    long nonce = kernel.random.nextLong();
    asked.put(nonce, record);
    kernel.pings.add(nonce, this);
    for (int i = 0; i < PING_AT_NANOS.length; i++) {
      int step = i;
      kernel.timers.whileStaying(now + PING_AT_NANOS[i], then -> step(then, nonce, step));
    }
    kernel.timers.whileStaying(now + END_NANOS, then -> step(then, nonce, PING_AT_NANOS.length));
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
    kernel.outbox.sendBare(now, record.address(), new Ping(nonce, record.handle()));
    if (step == 1) {
      kernel.streamPings.ping(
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
    listener.returned(now, record);
    return PendingPings.Result.PROOF;
  }

  @Override
  public void ended(long now, StreamPings.Outcome outcome) {
    Update.Alive record = outcome.evidence() == null ? remove(outcome.nonce()) : null;
    if (record != null) {
      listener.returned(now, record);
    }
  }

  private Update.@Nullable Alive remove(long nonce) {
    kernel.pings.remove(nonce);
    return asked.remove(nonce);
  }
}
