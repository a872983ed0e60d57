package io.gossip.wire;

import io.gossip.membership.Member;
import org.jspecify.annotations.Nullable;

/**
 * Says that a zone or region is cut off from the sender. It follows the records of a page or a
 * repair, for members that have started during the cut.
 *
 * @param suspects how many of its members the sender suspects
 * @param holdMillis how long the sender will still keep them from being declared dead
 */
public record UnreachableZone(String name, int suspects, long holdMillis) implements Message {

  static UnreachableZone read(ByteSource in) throws MalformedPacketException {
    return new UnreachableZone(
        in.text(Member.MAX_ZONE_BYTES),
        (int) in.varint(Integer.MAX_VALUE),
        in.varint(Limits.MAX_AGE_MILLIS));
  }

  @Override
  public void write(ByteSink to) {
    to.text(name).varint(suspects).varint(holdMillis);
  }

  @Override
  public @Nullable String violation() {
    return suspects < 0 || holdMillis < 0 || holdMillis > Limits.MAX_AGE_MILLIS
        ? "a count or a time out of range"
        : MessageRules.text(name, Member.MAX_ZONE_BYTES);
  }
}
