package io.gossip.wire;

import org.jspecify.annotations.Nullable;

/**
 * A message from one member to another. One packet carries a {@link Header} and any number of
 * messages. Each record has the fields, the bytes and the rules of one message, as
 * docs/contributing/PROTOCOL.md lists them.
 *
 * <p>Messages identify a member by the {@linkplain io.gossip.membership.Identity#handle() handle}
 * of its identity. A nonce is 64 random bits, and the answer repeats it.
 */
public sealed interface Message
    permits ProbeMessage,
        Update,
        UnreachableZone,
        RepairMessage,
        JoinMessage,
        RangeMessage,
        AddOnMessage {

  default MessageType type() {
    return MessageType.of(this);
  }

  /** Writes the body. {@link MessageType} reads it. */
  void write(ByteSink to);

  /**
   * Returns a description of a broken rule; {@code null} if there is none. Such a message is
   * neither written nor read, so that every written message can be read.
   */
  default @Nullable String violation() {
    return null;
  }
}
