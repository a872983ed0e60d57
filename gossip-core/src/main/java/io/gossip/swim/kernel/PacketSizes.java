package io.gossip.swim.kernel;

import io.gossip.swim.SwimConfig;
import io.gossip.swim.view.Peer;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/**
 * The size limits of packets to each member: the configured size, or a small one where large
 * packets were found to be lost ({@link PacketSizeProbes}).
 */
public final class PacketSizes {

  /**
   * The largest datagram that every network delivers whole: the 576 bytes of RFC 791 without the
   * largest IP header and the UDP header.
   */
  static final int SURE_DATAGRAM_BYTES = 508;

  private static final int MAX_NARROW = 1_000;

  private final int large;
  private final int small;

  /**
   * The members that large datagrams do not reach, with the time when this was found, the earliest
   * first.
   */
  private final Map<Long, Long> narrow = new LinkedHashMap<>();

  /**
   * Whether the last trial found that large datagrams do not arrive. Then the same is assumed for
   * members without a result.
   */
  private boolean mostlyNarrow;

  public PacketSizes(SwimConfig config) {
    this.large = config.packetBytes();
    this.small = SURE_DATAGRAM_BYTES - config.datagramOverhead();
  }

  /** The usual size limit in bytes. */
  int large() {
    return large;
  }

  /** The size limit in bytes of a packet to this member. */
  int to(Peer peer) {
    return isNarrow(peer) || (mostlyNarrow && peer.largeHeard() == Peer.NEVER) ? small : large;
  }

  /** Returns whether a trial has found that large datagrams do not reach this member. */
  public boolean isNarrow(Peer peer) {
    return narrow.containsKey(peer.handle);
  }

  /** Records that the member has answered a large datagram. */
  void reached(long now, Peer peer) {
    peer.heardLarge(now);
    narrow.remove(peer.handle);
    mostlyNarrow = false;
  }

  /** Records that large datagrams do not reach the member. */
  void missed(long now, Peer peer) {
    narrow.remove(peer.handle); // so that it moves to the end
    if (narrow.size() < MAX_NARROW) {
      narrow.put(peer.handle, now);
    }
    mostlyNarrow = true;
  }

  /** The entry with the earliest finding, or {@code null} if there is none. */
  Map.@Nullable Entry<Long, Long> earliest() {
    return narrow.isEmpty() ? null : narrow.entrySet().iterator().next();
  }

  /** Removes the members for which {@code kept} is not true. */
  void retain(LongPredicate kept) {
    narrow.keySet().removeIf(handle -> !kept.test(handle));
    mostlyNarrow &= !narrow.isEmpty();
  }

  /** The number of members that large datagrams do not reach. */
  public int narrowCount() {
    return narrow.size();
  }
}
