package io.gossip.spring.diagnostics;

import java.io.IOException;

/**
 * Ends a call whose instance has vanished: its member was declared dead, or its registry has
 * dropped it, and it accepts no connections. The instance may have received the call.
 */
public final class InstanceLostException extends IOException {

  private static final long serialVersionUID = 1;

  /** Creates the exception with a message that names the instance. */
  public InstanceLostException(String message) {
    super(message);
  }
}
