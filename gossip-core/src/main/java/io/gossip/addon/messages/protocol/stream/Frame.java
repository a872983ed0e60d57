package io.gossip.addon.messages.protocol.stream;

import io.gossip.wire.Payload;
import io.gossip.wire.Signature;
import org.jspecify.annotations.Nullable;

/**
 * What the two ends of a message stream say. The <em>sender</em> opens the stream to a
 * <em>listener</em>. Members are named by their handles, and the messages of a publisher are
 * numbered from 1.
 */
public sealed interface Frame {

  /** The sender's first frame. */
  record Hello(long sender, long listener) implements Frame {}

  /** The listener's answer, which says for how long it has been listening. */
  record Welcome(long listeningNanos) implements Frame {}

  /**
   * What the sender has of one publisher's messages.
   *
   * @param tooEarly the messages up to this number were published before the listener began to
   *     listen
   * @param dropped the sender cannot supply the messages up to this number
   * @param last it can supply the further ones up to this number
   * @param ageNanos the age of the last one
   * @param proof shows that a publisher that signs has published at least {@code last} messages
   */
  record Offer(
      long publisher,
      long tooEarly,
      long dropped,
      long last,
      long ageNanos,
      @Nullable SignedHash proof)
      implements Frame {}

  /** The listener asks for all messages after a number, future ones included. */
  record Follow(long publisher, long after) implements Frame {}

  /** The listener gets these messages elsewhere, and wants only offers. */
  record Unfollow(long publisher) implements Frame {}

  /** A batch, with the number and the age of its last message. */
  record Data(long publisher, long last, long ageNanos, @Nullable Signature signature, Batch batch)
      implements Frame {}

  /**
   * The listener has got the messages after {@code skipped} up to {@code last}.
   *
   * @param frames the offers and batches that it has read from this stream
   */
  record Confirm(long publisher, long skipped, long last, long frames) implements Frame {}

  /** The publisher's signature of the batch that ends with this number and has this hash. */
  record SignedHash(long last, Payload hash, Signature signature) {}
}
