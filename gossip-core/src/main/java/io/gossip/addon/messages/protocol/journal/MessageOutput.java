package io.gossip.addon.messages.protocol.journal;

import io.gossip.membership.Member;
import io.gossip.message.MissedMessages;
import io.gossip.message.ReceivedMessage;
import org.jspecify.annotations.Nullable;

/**
 * What the protocol of messages tells the application. An implementation must not call the engine.
 */
public interface MessageOutput {

  /** Returns where the messages of a publisher go, which is {@code null} if it is not known. */
  default MessageOutput of(@Nullable Member publisher) {
    return this;
  }

  /** Notes that the members are told of all calls of {@link Messaging#skip} so far. */
  default void skipsTold() {}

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
