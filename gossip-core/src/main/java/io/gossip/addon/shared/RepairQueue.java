package io.gossip.addon.shared;

import io.gossip.swim.SwimStats.Drop;
import io.gossip.swim.kernel.Alarm;
import io.gossip.swim.kernel.BandwidthShares;
import io.gossip.swim.kernel.BandwidthShares.Share;
import io.gossip.swim.kernel.Kernel;
import io.gossip.swim.kernel.Outbox;
import io.gossip.swim.kernel.Timers;
import io.gossip.swim.view.Peer;
import io.gossip.wire.Message;
import io.gossip.wire.PacketWriter;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.function.LongFunction;

/**
 * The packets of repairs that wait for bandwidth, or for the proof that their receiver is at its
 * address. What waits too long is dropped: the next comparison finds the same.
 */
public final class RepairQueue {

  private static final int MOST_WAITING = 64;
  private static final int MOST_PACKETS = 4;
  private static final long WAIT_NANOS = 1_000_000_000L;

  /** Its content is made when it is sent. */
  private record Waiting(
      Peer to, long subject, long since, LongFunction<List<? extends Message>> content) {}

  private final Kernel kernel;
  private final List<Waiting> waiting = new ArrayList<>();
  private final Alarm sending;

  public RepairQueue(Kernel kernel) {
    this.kernel = kernel;
    this.sending = kernel.timers.alarm(Timers.Scope.WHILE_MEMBER, this::sendWaiting);
  }

  /** Queues messages, in place of those that wait for the same member with the same subject. */
  public void add(long now, Peer to, long subject, LongFunction<List<? extends Message>> content) {
    for (int i = 0; i < waiting.size(); i++) {
      Waiting same = waiting.get(i);
      if (same.to == to && same.subject == subject) {
        waiting.set(i, new Waiting(to, subject, same.since, content));
        return;
      }
    }
    if (waiting.size() == MOST_WAITING) {
      kernel.stats.drop(Drop.LIMIT);
      return;
    }
    if (!to.isEchoed() && waiting.stream().noneMatch(other -> other.to == to)) {
      kernel.requests.whenProven(now, to, then -> sending.notAfter(then + 1));
    }
    waiting.add(new Waiting(to, subject, now, content));
    sending.notAfter(now + 1);
  }

  private void sendWaiting(long now) {

    for (Iterator<Waiting> each = waiting.iterator(); each.hasNext(); ) {
      Waiting next = each.next();
      if (next.to.isEchoed() && hasRoom(now)) {
        send(now, next.to, next.content.apply(now));
      } else if (now - next.since < WAIT_NANOS) {
        continue;
      } else if (next.to.isEchoed()) {
        kernel.stats.drop(Drop.LIMIT);
      }
      each.remove();
    }
    if (!waiting.isEmpty()) {
      sending.notAfter(now + BandwidthShares.RETRY_NANOS);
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
