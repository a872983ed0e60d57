package io.gossip.addon.messages.protocol.journal;

import io.gossip.message.MissedMessages;
import io.gossip.message.ReceivedMessage;

/**
 * What the protocol of messages tells the application. An implementation must not call the engine.
 */
public interface MessageOutput {

  /** Passes a message to the listeners. */
  void received(ReceivedMessage message);

  /** Tells the listeners that they have missed messages. */
  void missed(MissedMessages missed);

  /**
   * Reports, once for each {@link Messaging#publish}, whether enough other members hold the
   * message.
   */
  void held(long ticket, boolean isHeld);
}
