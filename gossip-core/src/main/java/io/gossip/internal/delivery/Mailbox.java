package io.gossip.internal.delivery;

import io.gossip.membership.Membership;
import io.gossip.membership.MembershipEvent;
import io.gossip.netty.ShellStats;
import java.util.function.BiConsumer;
import java.util.function.ObjIntConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The queue of events for one listener: in order, each with the view right after it. When the queue
 * is full, the waiting events are dropped, and the listener starts over from the latest view.
 */
public final class Mailbox {

  /** An event and the view after it; or, without an event, a view from which to start over. */
  private final class Entry implements Runnable {
    final @Nullable MembershipEvent event;
    final Membership view;
    final int dropped;

    Entry(@Nullable MembershipEvent event, Membership view, int dropped) {
      this.event = event;
      this.view = view;
      this.dropped = dropped;
    }

    @Override
    public void run() {
      if (closed) {
        return;
      }
      if (event != null) {
        onEvent.accept(event, view);
      } else {
        onResync.accept(view, dropped);
      }
    }
  }

  private final BiConsumer<MembershipEvent, Membership> onEvent;
  private final ObjIntConsumer<Membership> onResync;
  final CallQueue queue;
  private final int capacity;
  private final ShellStats stats;

  private volatile boolean closed;

  Mailbox(
      Class<?> listener,
      BiConsumer<MembershipEvent, Membership> onEvent,
      ObjIntConsumer<Membership> onResync,
      int capacity,
      ShellStats stats) {
    this.queue =
        new CallQueue(
            listener,
            stats,
            "A membership listener threw an exception and may have missed an event; it is called"
                + " again with the next one. Correct the listener");
    this.onEvent = onEvent;
    this.onResync = onResync;
    this.capacity = capacity;
    this.stats = stats;
  }

  /** Ends the calls of the listener; a call in progress still finishes. */
  synchronized void close() {
    closed = true;
    queue.clear();
  }

  synchronized void offer(MembershipEvent event, Membership view) {
    if (closed) {
      return;
    }
    if (queue.waiting() < capacity) {
      queue.add(new Entry(event, view, 0));
    } else {
      startOver(view);
    }
  }

  /** Queues the events that wait in another mailbox, which must not change meanwhile. */
  synchronized void addAll(Mailbox other) {
    for (Runnable call : other.queue.snapshot()) {
      Entry entry = (Entry) call;
      queue.add(new Entry(entry.event, entry.view, entry.dropped));
    }
  }

  /** Tells the listener that the next event follows on this view, not on the last one it saw. */
  synchronized void resync(Membership view) {
    if (!closed) {
      queue.add(new Entry(null, view, 0));
    }
  }

  private void startOver(Membership view) {
    int droppedBefore = 0;
    int droppedNow = 1;
    for (Runnable call : queue.takeAll()) {
      Entry entry = (Entry) call;
      if (entry.event == null) {
        droppedBefore += entry.dropped;
      } else {
        droppedNow++;
      }
    }
    stats.add(ShellStats.Counter.EVENTS_DROPPED, droppedNow);

    queue.add(new Entry(null, view, droppedBefore + droppedNow));
  }
}
