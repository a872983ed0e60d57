package io.gossip.wire;

import io.gossip.membership.Member;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A zone or region that the sender of a {@link Message.Page} takes for cut off.
 *
 * @param suspects how many of its members the sender suspects
 * @param holdMillis how long the sender will still keep them from being declared dead
 */
public record UnreachableZone(String name, int suspects, long holdMillis) {

  /** The byte before the list of zones. A page without zones has neither. */
  private static final int MARKER = 0x5A;

  private static final int LEAST_BYTES = 3;

  static List<UnreachableZone> readAll(ByteSource in) throws MalformedPacketException {
    int count = in.skipMarker(MARKER) ? in.count(Limits.UNREACHABLE_ZONES, LEAST_BYTES) : 0;
    List<UnreachableZone> zones = new ArrayList<>(count);
    for (int i = 0; i < count; i++) {
      zones.add(
          new UnreachableZone(
              in.text(Member.MAX_ZONE_BYTES),
              (int) in.varint(Integer.MAX_VALUE),
              in.varint(Limits.MAX_AGE_MILLIS)));
    }
    return Collections.unmodifiableList(zones);
  }

  static void writeAll(List<UnreachableZone> zones, ByteSink to) {
    if (zones.isEmpty()) {
      return;
    }
    to.int8(MARKER);
    to.varint(zones.size());
    for (UnreachableZone zone : zones) {
      to.text(zone.name);
      to.varint(zone.suspects);
      to.varint(zone.holdMillis);
    }
  }

  static @Nullable String violation(List<UnreachableZone> zones) {
    if (zones.size() > Limits.UNREACHABLE_ZONES) {
      return "more than " + Limits.UNREACHABLE_ZONES + " unreachable zones";
    }
    for (UnreachableZone zone : zones) {
      if (zone.suspects < 0 || zone.holdMillis < 0 || zone.holdMillis > Limits.MAX_AGE_MILLIS) {
        return "a count or a time out of range";
      }
      String problem = MessageRules.text(zone.name, Member.MAX_ZONE_BYTES);
      if (problem != null) {
        return problem;
      }
    }
    return null;
  }
}
