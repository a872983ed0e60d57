package io.gossip.addon.shared;

import io.gossip.swim.SwimStats.Drop;
import io.gossip.swim.kernel.BandwidthShares;
import io.gossip.swim.kernel.BandwidthShares.Share;
import io.gossip.swim.kernel.Kernel;
import io.gossip.swim.kernel.Outbox;
import io.gossip.swim.kernel.PendingPings;
import io.gossip.swim.view.Peer;
import io.gossip.wire.Message;
import io.gossip.wire.PacketWriter;
import io.gossip.wire.ProbeMessage.Ping;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.function.LongFunction;

/**
 * The packets of repairs that wait for bandwidth, or for the proof that their receiver is at its
 * address (ADR 10). What waits too long is dropped: the next comparison finds the same.
 */
public final class RepairQueue implements PendingPings.Sender {

  private static final int MOST_WAITING = 64;
  private static final int MOST_PACKETS = 4;
  private static final long WAIT_NANOS = 1_000_000_000L;

  /** Its content is made when it is sent. */
  private record Waiting(
      Peer to,
      long subject,
      long since,
      long nonce,
      LongFunction<List<? extends Message>> content) {}

  private final Kernel kernel;
  private final List<Waiting> waiting = new ArrayList<>();
  private long timerDue = Long.MAX_VALUE;

  public RepairQueue(Kernel kernel) {
    this.kernel = kernel;
  }

  /** Queues messages, in place of those that wait for the same member with the same subject. */
  public void add(long now, Peer to, long subject, LongFunction<List<? extends Message>> content) {
    for (int i = 0; i < waiting.size(); i++) {
      Waiting same = waiting.get(i);
      if (same.to == to && same.subject == subject) {
        waiting.set(i, new Waiting(to, subject, same.since, same.nonce, content));
        return;
      }
    }
    if (waiting.size() == MOST_WAITING) {
      kernel.stats.drop(Drop.LIMIT);
      return;
    }
    long nonce = kernel.random.nextLong();
    if (!to.isEchoed() && waiting.stream().noneMatch(other -> other.to == to)) {
      kernel.pings.add(nonce, this);
      kernel.timers.whileMember(
          now + 1, then -> kernel.outbox.sendBare(then, to.address(), new Ping(nonce, to.handle)));
    }
    waiting.add(new Waiting(to, subject, now, nonce, content));
    arm(now + 1);
  }

  @Override
  public PendingPings.Result acked(long now, PendingPings.Answer answer) {
    for (Waiting each : waiting) {
      if (each.nonce == answer.nonce() && each.to == answer.member()) {
        each.to.setEchoed(true);
        arm(now + 1);
        return PendingPings.Result.PROOF;
      }
    }
    return PendingPings.Result.UNEXPECTED;
  }

  private void arm(long due) {
    if (due < timerDue) {
      timerDue = due;
      kernel.timers.whileMember(due, this::sendWaiting);
    }
  }

  private void sendWaiting(long now) {
    if (now < timerDue) {
      return;
    }
    timerDue = Long.MAX_VALUE;
    for (Iterator<Waiting> each = waiting.iterator(); each.hasNext(); ) {
      Waiting next = each.next();
      if (next.to.isEchoed() && hasRoom(now)) {
        send(now, next.to, next.content.apply(now));
      } else if (now - next.since < WAIT_NANOS) {
        continue;
      } else if (next.to.isEchoed()) {
        kernel.stats.drop(Drop.LIMIT);
      }
      kernel.pings.remove(next.nonce);
      each.remove();
    }
    if (!waiting.isEmpty()) {
      arm(now + BandwidthShares.RETRY_NANOS);
    }
  }

  private void send(long now, Peer to, List<? extends Message> messages) {
    List<? extends Message> rest = messages;
    for (int i = 0; i < MOST_PACKETS && !rest.isEmpty() && (i < 2 || hasRoom(now)); i++) {
      int count = Outbox.countFitting(rest, kernel.outbox.room(to) - PacketWriter.OVERHEAD);
      kernel.outbox.sendTogether(now, to, Share.DATA, rest.subList(0, count));
      rest = rest.subList(count, rest.size());
    }
  }

  private boolean hasRoom(long now) {
    return kernel.outbox.shares().room(now, Share.DATA) > 0;
  }
}
