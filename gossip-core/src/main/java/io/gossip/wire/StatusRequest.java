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
    implements AddOnMessage {

  public StatusRequest withSignature(@Nullable Signature other) {
    return new StatusRequest(nonce, target, after, status, origin, other);
  }

  @Override
  public @Nullable String violation() {
    return MessageRules.first(
        MessageRules.text(status, Limits.KEY_BYTES),
        MessageRules.text(origin, Limits.ORIGIN_BYTES));
  }

  @Override
  public void write(ByteSink to) {
    to.int64(nonce).int64(target).int64(after).text(status).text(origin).signature(signature);
  }

  static StatusRequest read(ByteSource in) throws MalformedPacketException {
    return new StatusRequest(
        in.int64(),
        in.int64(),
        in.int64(),
        in.text(Limits.KEY_BYTES),
        in.text(Limits.ORIGIN_BYTES),
        in.signature());
  }
}
