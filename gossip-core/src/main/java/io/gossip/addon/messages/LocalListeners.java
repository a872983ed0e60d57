package io.gossip.addon.messages;

import io.gossip.addon.messages.protocol.stream.Batch;
import io.gossip.internal.delivery.CallQueue;
import io.gossip.internal.delivery.EventDispatcher;
import io.gossip.membership.NodeId;
import io.gossip.message.MessageListener;
import io.gossip.message.MissedMessages;
import io.gossip.netty.Protection;
import io.gossip.netty.ShellStats;
import io.gossip.revocation.RevocationList;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;

/** The listeners of this node. Each has a thread and a cursor of its own. Thread-safe. */
final class LocalListeners {

  private final EventDispatcher dispatcher;
  private final Protection protection;
  private final ShellStats stats;
  private final MessageMemory memory;
  private final MessageCounter counter;
  private final List<ListenerCursor> cursors = new CopyOnWriteArrayList<>();

  /** What is kept for listeners that subscribe later. */
  private volatile @Nullable ListenerCursor kept;

  private volatile boolean isMuted;

  LocalListeners(
      EventDispatcher dispatcher,
      Protection protection,
      ShellStats stats,
      MessageMemory memory,
      MessageCounter counter) {
    this.dispatcher = dispatcher;
    this.protection = protection;
    this.stats = stats;
    this.memory = memory;
    this.counter = counter;
  }

  /** Calls the listener until the returned action is run. */
  synchronized Runnable add(MessageListener listener) {
    ListenerCursor cursor = new ListenerCursor(listener);
    if (kept != null) {
      kept.items().forEach(item -> cursor.add(item, memory));
    }
    cursors.add(cursor);
    CallQueue queue = dispatcher.addQueue(listener.getClass());
    queue.readFrom(cursor);
    dispatcher.deliver();
    return () -> remove(cursor, queue);
  }

  private synchronized void remove(ListenerCursor cursor, CallQueue queue) {
    cursors.remove(cursor);
    cursor.close();
    dispatcher.removeQueue(queue);
  }

  synchronized void keep(boolean keeps) {
    kept = keeps ? new ListenerCursor(message -> {}) : null;
  }

  /** Muted listeners get only what waits for them already. */
  void mute(boolean mutes) {
    isMuted = mutes;
  }

  boolean isAnyListening() {
    return !isMuted
        && (kept != null || cursors.stream().anyMatch(cursor -> cursor.listener.isListening()));
  }

  int waiting() {
    return cursors.stream().mapToInt(ListenerCursor::size).max().orElse(0);
  }

  void deliver(NodeId publisher, boolean isOwn, Batch batch, long ageNanos) {
    if (!isOwn && isRevoked(publisher)) {
      missed(new MissedMessages(MissedMessages.Reason.REVOKED, publisher, batch.count()));
      return;
    }
    synchronized (this) {
      counter.delivered(batch.count(), ageNanos);
      offer(new ListenerCursor.Arrived(publisher, isOwn, batch, Duration.ofNanos(ageNanos)));
    }
  }

  synchronized void missed(MissedMessages report) {
    counter.missed(report);
    offer(new ListenerCursor.Missed(report));
  }

  private void offer(ListenerCursor.Item item) {
    if (isMuted) {
      return;
    }
    if (kept != null) {
      kept.add(item, memory);
    }
    for (ListenerCursor cursor : cursors) {
      int dropped = cursor.add(item, memory);
      if (dropped > 0) {
        stats.add(ShellStats.Counter.EVENTS_DROPPED, dropped);
        counter.missed(ListenerCursor.FELL_BEHIND);
      }
    }
    dispatcher.deliver();
  }

  private boolean isRevoked(NodeId id) {
    RevocationList revoked = protection.revoked();
    return dispatcher
        .view()
        .find(id)
        .map(revoked::find)
        .orElseGet(() -> revoked.find(id))
        .isPresent();
  }
}
