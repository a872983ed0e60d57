package io.gossip;

import io.gossip.membership.OneLine;

/**
 * Thrown when a node cannot start. The node then holds no socket and no thread, and can be started
 * again.
 */
public class GossipStartException extends RuntimeException {

  private static final long serialVersionUID = 1L;

  /** Creates the exception with a message that says what went wrong. */
  public GossipStartException(String message, Throwable cause) {
    super(OneLine.of(message), cause);
  }
}
