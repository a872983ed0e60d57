package io.gossip.spring.message;

import io.gossip.Messages;
import io.gossip.Subscription;
import io.gossip.membership.NodeId;
import io.gossip.message.MessageListener;
import io.gossip.message.MessageRefusedException;
import io.gossip.message.MessageRefusedException.Reason;
import io.gossip.message.MessageStats;
import io.gossip.message.Publication;
import io.gossip.message.ReceivedMessage;
import io.gossip.spring.support.tasks.Background;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The messages of an application without a node. As in a cluster of one member, they arrive in
 * order, on another thread, and have a limited size.
 */
public final class LocalMessages implements Messages {

  /** As much as a node takes by default. */
  static final int MAX_WAITING_BYTES = 32 << 20;

  private static final int MESSAGE_OVERHEAD = 100;
  private static final Logger log = LoggerFactory.getLogger(LocalMessages.class);
  private static final NodeId SELF = new NodeId("local");

  private final List<MessageListener> listeners = new CopyOnWriteArrayList<>();
  private final Background thread = new Background("gossip-local-messages");
  private long published;
  private long delivered;
  private long refused;
  private long waitingBytes;

  @Override
  public synchronized Publication publish(String name, byte[] payload) {
    ReceivedMessage message = new ReceivedMessage(SELF, true, name, payload, Duration.ZERO);
    if (message.size() > MAX_BYTES) {
      refused++;
      throw new MessageRefusedException(
          Reason.TOO_LARGE,
          Duration.ZERO,
          String.format(
              Locale.ROOT,
              "%s has %,d bytes, a message has room for %,d: publish where to find it instead",
              name,
              message.size(),
              MAX_BYTES));
    }
    if (waitingBytes >= MAX_WAITING_BYTES) {
      refused++;
      throw new MessageRefusedException(
          Reason.TOO_MANY,
          Duration.ofSeconds(1),
          name
              + " cannot be published, because "
              + waiting()
              + " messages wait for a listener: publish less, or do slow work on another thread");
    }
    thread.start();
    thread.soon(() -> deliver(message));
    published++;
    waitingBytes += MESSAGE_OVERHEAD + message.size();
    return new Publication(0, CompletableFuture.completedStage(null));
  }

  @Override
  public Subscription subscribe(MessageListener listener) {
    listeners.add(listener);
    return () -> listeners.remove(listener);
  }

  @Override
  public synchronized MessageStats stats() {
    return new MessageStats(
        published, delivered, 0, refused, Duration.ZERO, Duration.ZERO, waiting());
  }

  private int waiting() {
    return (int) (published - delivered);
  }

  private void deliver(ReceivedMessage message) {
    for (MessageListener listener : listeners) {
      try {
        listener.onMessage(message);
      } catch (Throwable e) { // the other listeners must still get it
        Background.countFailure();
        log.error("A listener threw an exception on {}, and does not get it again", message, e);
      }
    }
    synchronized (this) {
      delivered++;
      waitingBytes -= MESSAGE_OVERHEAD + message.size();
    }
  }
}
