package io.gossip.netty;

import io.gossip.message.MessageListener;
import io.gossip.message.MissedMessages;
import java.util.ArrayDeque;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The queue of messages for one listener. When it is full, the waiting messages are dropped, and
 * the listener is told that it has missed them.
 */
final class MessageMailbox {

  private static final Logger log = LoggerFactory.getLogger(MessageMailbox.class);

  final ListenerWatch watch;
  private final MessageListener listener;
  private final int capacity;
  private final ShellStats stats;
  private final ArrayDeque<Consumer<MessageListener>> waiting = new ArrayDeque<>();
  private boolean draining;

  MessageMailbox(MessageListener listener, int capacity, ShellStats stats) {
    this.watch = new ListenerWatch(listener.getClass());
    this.listener = listener;
    this.capacity = capacity;
    this.stats = stats;
  }

  synchronized int waiting() {
    return waiting.size();
  }

  synchronized void clear() {
    waiting.clear();
  }

  /** Queues a call. Returns what the listener has missed if the queue was full. */
  synchronized @Nullable MissedMessages offer(Consumer<MessageListener> call) {
    if (waiting.size() < capacity) {
      waiting.add(call);
      return null;
    }
    stats.add(ShellStats.Counter.EVENTS_DROPPED, waiting.size() + 1);
    MissedMessages missed = new MissedMessages(MissedMessages.Reason.SLOW_LISTENER, null, 0);
    waiting.clear();
    waiting.add(each -> each.onMissed(missed));
    return missed;
  }

  /**
   * Starts the delivery, unless it is in progress. Without a thread for it, the messages go on
   * waiting.
   */
  synchronized void deliverOn(Executor executor) {
    if (!draining && !waiting.isEmpty()) {
      try {
        executor.execute(this::drain);
        draining = true;
      } catch (RejectedExecutionException e) {
        log.debug("The gossip node stops; waiting messages are delivered after its next start", e);
      }
    }
  }

  private void drain() {
    for (Consumer<MessageListener> call = next(); call != null; call = next()) {
      watch.begin();
      try {
        call.accept(listener);
      } catch (Throwable e) { // other languages throw checked exceptions
        stats.add(ShellStats.Counter.LISTENER_FAILURES);
        log.error(
            "A message listener threw an exception. It does not get this message again, and is"
                + " called with the next one. Correct the listener",
            e);
      } finally {
        watch.end();
      }
    }
  }

  private synchronized @Nullable Consumer<MessageListener> next() {
    Consumer<MessageListener> call = waiting.poll();
    draining = call != null;
    return call;
  }
}
