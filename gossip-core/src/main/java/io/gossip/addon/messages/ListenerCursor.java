package io.gossip.addon.messages;

import io.gossip.addon.messages.protocol.stream.Batch;
import io.gossip.internal.delivery.CallQueue;
import io.gossip.membership.NodeId;
import io.gossip.message.MessageListener;
import io.gossip.message.MissedMessages;
import io.gossip.message.ReceivedMessage;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What one listener has yet to get. Messages stay in their batches until their turn has come.
 * Thread-safe.
 */
final class ListenerCursor implements CallQueue.Backlog {

  static final MissedMessages FELL_BEHIND =
      new MissedMessages(MissedMessages.Reason.SLOW_LISTENER, null, 0);

  /** Messages, or the news that some were missed. */
  sealed interface Item {
    default int calls() {
      return 1;
    }

    default int memory() {
      return Batch.OVERHEAD;
    }

    default boolean isOwn() {
      return false;
    }
  }

  record Arrived(NodeId publisher, boolean isOwn, Batch batch, Duration age) implements Item {
    @Override
    public int calls() {
      return batch.count();
    }

    @Override
    public int memory() {
      return batch.memory();
    }
  }

  record Missed(MissedMessages report) implements Item {}

  final MessageListener listener;

  private final ArrayDeque<Item> items = new ArrayDeque<>();
  private @Nullable Arrived begun;
  private Batch.@Nullable Reader reader;
  private int calls;
  private long bytes;
  private long bytesOfOthers;

  ListenerCursor(MessageListener listener) {
    this.listener = listener;
  }

  /**
   * Adds an item, and returns how many calls had to be dropped. The older half goes at once, so
   * that a listener that stays too slow is not told before each message.
   */
  synchronized int add(Item item, MessageMemory memory) {
    items.add(item);
    count(item, 1);
    if (bytes <= memory.room() && bytesOfOthers <= memory.roomBesideUnheld()) {
      return 0;
    }
    int before = calls;
    while (items.size() > 1
        && (bytes > memory.room() / 2 || bytesOfOthers > memory.roomBesideUnheld() / 2)) {
      count(items.removeFirst(), -1);
    }
    int dropped = before - calls;
    if (dropped > 0) {
      items.addFirst(new Missed(FELL_BEHIND));
      count(items.getFirst(), 1);
    }
    return dropped;
  }

  synchronized List<Item> items() {
    return List.copyOf(items);
  }

  synchronized void close() {
    items.clear();
    begun = null;
    calls = 0;
  }

  @Override
  public synchronized int size() {
    return calls;
  }

  @Override
  public synchronized @Nullable Runnable poll() {
    if (begun == null || reader == null) {
      Item next = items.poll();
      if (next == null) {
        return null;
      }
      count(next, -1);
      if (next instanceof Missed missed) {
        return () -> listener.onMissed(missed.report);
      }
      begun = (Arrived) next;
      reader = begun.batch.reader();
      calls += next.calls();
    }
    ByteBuffer payload = reader.next();
    ReceivedMessage message =
        new ReceivedMessage(begun.publisher, begun.isOwn, reader.name(), payload, begun.age);
    calls--;
    if (!reader.hasNext()) {
      begun = null;
      reader = null;
    }
    return () -> listener.onMessage(message);
  }

  private void count(Item item, int sign) {
    long change = (long) sign * item.memory();
    calls += sign * item.calls();
    bytes += change;
    bytesOfOthers += item.isOwn() ? 0 : change;
  }
}
