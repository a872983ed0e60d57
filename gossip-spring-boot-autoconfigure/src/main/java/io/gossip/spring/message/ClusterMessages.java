package io.gossip.spring.message;

import io.gossip.message.Publication;

/**
 * Publishes messages to all running applications of the cluster, this one included. Thread-safe.
 * With {@code gossip.enabled=false}, only this application gets them.
 */
public interface ClusterMessages {

  /**
   * Publishes a message. Waits neither for the network, nor for listeners, nor for the commit of a
   * transaction.
   *
   * @param message a record with {@link ClusterMessage}
   * @throws io.gossip.message.MessageRefusedException if the message is too large, the cluster
   *     publishes too much, or the node does not run
   * @throws io.gossip.spring.diagnostics.InvalidClusterMessageException if the record cannot be a
   *     message
   */
  Publication publish(Object message);
}
