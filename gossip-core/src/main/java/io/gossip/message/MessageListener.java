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
}
