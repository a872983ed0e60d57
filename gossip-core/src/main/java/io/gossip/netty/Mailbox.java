package io.gossip.netty;

import io.gossip.membership.Membership;
import io.gossip.membership.MembershipEvent;
import java.util.ArrayDeque;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.BiConsumer;
import java.util.function.ObjIntConsumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The queue of events for one listener: in order, each with the view right after it. When the queue
 * is full, the waiting events are dropped, and the listener starts over from the latest view.
 */
public final class Mailbox {

  private static final Logger log = LoggerFactory.getLogger(Mailbox.class);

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
      if (event != null) {
        onEvent.accept(event, view);
      } else {
        onResync.accept(view, dropped);
      }
    }
  }

  private final BiConsumer<MembershipEvent, Membership> onEvent;
  private final ObjIntConsumer<Membership> onResync;
  final ListenerWatch watch;
  private final ListenerCalls calls;
  private final int capacity;
  private final ShellStats stats;
  private final ArrayDeque<Entry> waiting = new ArrayDeque<>();
  private boolean draining;
  private volatile boolean closed;

  Mailbox(
      Class<?> listener,
      BiConsumer<MembershipEvent, Membership> onEvent,
      ObjIntConsumer<Membership> onResync,
      int capacity,
      ShellStats stats) {
    this.watch = new ListenerWatch(listener);
    this.calls =
        new ListenerCalls(
            watch,
            stats,
            "A membership listener threw an exception and may have missed an event; it is called"
                + " again with the next one. Correct the listener");
    this.onEvent = onEvent;
    this.onResync = onResync;
    this.capacity = capacity;
    this.stats = stats;
  }

  /** Ends the calls of the listener; a call in progress still finishes. */
  public void close() {
    closed = true;
    synchronized (this) {
      waiting.clear();
    }
  }

  /** Returns how many events wait. */
  synchronized int waiting() {
    return waiting.size();
  }

  synchronized void offer(MembershipEvent event, Membership view) {
    if (closed) {
      return;
    }
    if (waiting.size() < capacity) {
      waiting.add(new Entry(event, view, 0));
    } else {
      startOver(view);
    }
  }

  /** Queues the events that wait in another mailbox, which must not change meanwhile. */
  synchronized void addAll(Mailbox other) {
    other.waiting.forEach(entry -> waiting.add(new Entry(entry.event, entry.view, entry.dropped)));
  }

  /** Tells the listener that the next event follows on this view, not on the last one it saw. */
  synchronized void resync(Membership view) {
    if (!closed) {
      waiting.add(new Entry(null, view, 0));
    }
  }

  private void startOver(Membership view) {
    int droppedBefore = 0;
    int droppedNow = 1;
    for (Entry entry : waiting) {
      if (entry.event == null) {
        droppedBefore += entry.dropped;
      } else {
        droppedNow++;
      }
    }
    stats.add(ShellStats.Counter.EVENTS_DROPPED, droppedNow);
    waiting.clear();
    waiting.add(new Entry(null, view, droppedBefore + droppedNow));
  }

  /**
   * Starts the delivery of waiting events, unless it is in progress.
   *
   * @throws OutOfMemoryError if no thread can be created; the events then go on waiting
   */
  void deliverOn(Executor executor) {
    synchronized (this) {
      if (draining || waiting.isEmpty()) {
        return;
      }
      draining = true;
    }
    boolean begun = false;
    try {
      executor.execute(this::drain);
      begun = true;
    } catch (RejectedExecutionException e) {
      log.debug("The gossip node stops; waiting events are delivered after its next start", e);
    } finally {
      if (!begun) {
        end();
      }
    }
  }

  private synchronized void end() {
    draining = false;
  }

  private void drain() {
    Entry entry = next();
    while (entry != null) {
      if (!closed) {
        calls.run(entry);
      }
      entry = next();
    }
  }

  private synchronized @Nullable Entry next() {
    Entry entry = waiting.poll();
    if (entry == null) {
      draining = false;
    }
    return entry;
  }
}
