package io.gossip.wire;

import org.jspecify.annotations.Nullable;

/**
 * An operator's request that a member change the status of its service.
 *
 * @param target the handle of that member
 * @param after the nonce of the last request that it has taken, or 0. So a late copy never undoes a
 *     later request.
 * @param origin who has asked, for people
 * @param signature the authority's signature of {@link SignedBytes#statusRequest}
 */
public record StatusRequest(
    long nonce,
    long target,
    long after,
    String status,
    String origin,
    @Nullable Signature signature)
    implements Message {

  public StatusRequest withSignature(@Nullable Signature other) {
    return new StatusRequest(nonce, target, after, status, origin, other);
  }

  /** Returns why members would refuse a request of this form; {@code null} if they accept it. */
  public @Nullable String violation() {
    String ofStatus = MessageRules.text(status, Limits.KEY_BYTES);
    return ofStatus != null ? ofStatus : MessageRules.text(origin, Limits.ORIGIN_BYTES);
  }

  void write(ByteSink to) {
    to.int64(nonce);
    to.int64(target);
    to.int64(after);
    to.text(status);
    to.text(origin);
    MessageWriter.signature(signature, to);
  }

  static StatusRequest read(ByteSource in) throws MalformedPacketException {
    return new StatusRequest(
        in.int64(),
        in.int64(),
        in.int64(),
        in.text(Limits.KEY_BYTES),
        in.text(Limits.ORIGIN_BYTES),
        MessageReader.signature(in));
  }
}
