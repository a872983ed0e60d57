package io.gossip;

import io.gossip.message.MessageListener;
import io.gossip.message.MessageStats;
import io.gossip.message.Publication;
import java.nio.charset.StandardCharsets;

/**
 * The messages of a node. A published message arrives once at each running member that listens,
 * this one included, in the order of its publisher. A member that has missed messages is told so.
 * Thread-safe.
 *
 * <pre>{@code
 * node.messages().subscribe(message -> prices.reload(message.text()));
 * node.messages().publish("price-changed", "apple");
 * }</pre>
 */
public interface Messages {

  /** The most bytes of a message: its name in UTF-8 and its payload together. */
  int MAX_BYTES = 256 * 1_024;

  /**
   * Publishes a message. Never waits for the network.
   *
   * @param name the kind of message: 1 to 128 bytes without control characters
   * @throws io.gossip.message.MessageRefusedException if the message is too large, too many are not
   *     yet held, or the node takes no part in the cluster
   * @throws IllegalArgumentException if the name is not valid
   */
  Publication publish(String name, byte[] payload);

  /** Publishes a text in UTF-8; see {@link #publish(String, byte[])}. */
  default Publication publish(String name, String text) {
    return publish(name, text.getBytes(StandardCharsets.UTF_8));
  }

  /**
   * Calls the listener for each message from now on. Subscribe before the node starts to get all.
   */
  Subscription subscribe(MessageListener listener);

  /** Returns the counts over all runs of the node. */
  MessageStats stats();
}
