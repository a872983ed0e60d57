package io.gossip.message;

/**
 * Receives messages: one call at a time, and never on the node's I/O thread. A slow listener delays
 * only itself.
 */
@FunctionalInterface
public interface MessageListener {

  /** Handles a message. */
  void onMessage(ReceivedMessage message);

  /**
   * Handles the news that messages will not arrive. Called before any later message of their
   * publisher. The node also logs and counts it.
   */
  default void onMissed(MissedMessages missed) {}

  /**
   * Returns whether other members should send their messages. A node without such a listener gets
   * no stream and needs no thread. It asks every second, on its I/O thread, so this method must not
   * block. When the answer becomes {@code true}, the messages since the last {@code false} arrive.
   */
  default boolean isListening() {
    return true;
  }
}
