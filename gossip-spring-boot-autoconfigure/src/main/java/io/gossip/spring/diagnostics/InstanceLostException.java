package io.gossip.spring.diagnostics;

import java.io.IOException;

/**
 * Ends a call whose host has vanished: the cluster or another registry doubts its instance, and the
 * host has been silent for {@code gossip.loadbalancer.end-lost-calls-after}. The instance may have
 * received the call.
 */
public final class InstanceLostException extends IOException {

  private static final long serialVersionUID = 1;

  /** Creates the exception with a message that names the instance. */
  public InstanceLostException(String message) {
    super(message);
  }
}
