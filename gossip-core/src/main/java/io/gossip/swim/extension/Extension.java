package io.gossip.swim.extension;

import io.gossip.swim.spread.News;
import io.gossip.swim.view.Peer;
import io.gossip.wire.Message;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A protocol that runs on top of membership, and shares its packets and timers. The engine calls it
 * during its inputs, and knows nothing else of it. Like the engine, it uses no I/O, thread or
 * clock.
 */
public interface Extension {

  /** Returns whether a message on the wire belongs to this extension. */
  boolean handles(Message message);

  /**
   * Handles a datagram with at least one of its messages. The sender may have left or been declared
   * dead.
   */
  void packet(long now, Peer sender, List<Message> messages);

  /**
   * Returns what this node passes on for a broadcast that {@link #packet} has just got; {@code
   * null} if it has not accepted the news. Then the sender has to reach the members that this node
   * was to tell, so an extension that broadcasts must override this.
   */
  default @Nullable News forward(long now, List<Message> messages) {
    return null;
  }

  /**
   * Handles a frame that begins with one of its messages, and returns whether the stream may stay
   * open.
   */
  default boolean frame(long now, long stream, long senderHandle, List<Message> messages) {
    return false;
  }

  /** Adds small messages to a ping, such as a hash by which members notice a difference. */
  default void addToPing(Consumer<Message> ping) {}

  /** Is called once, before the node joins. */
  default void start(long now) {}

  /** Is called after the application has changed the state of this member. */
  default void stateChanged(long now) {}

  /** Handles a time in which this process or its machine was paused. */
  default void paused(long now, long nanos) {}

  /** Is called at the end of every input. */
  default void settle(long now) {}

  /** Drops what is too old. It is called every few seconds. */
  default void sweep(long now) {}

  /** Returns whether something could be lost if this node, which is leaving, stopped now. */
  default boolean delaysLeave(long now) {
    return false;
  }
}
