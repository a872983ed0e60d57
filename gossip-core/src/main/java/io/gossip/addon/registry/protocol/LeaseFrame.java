package io.gossip.addon.registry.protocol;

import io.gossip.wire.LeaseSums;
import io.gossip.wire.Limits;
import io.gossip.wire.Message;
import io.gossip.wire.PacketWriter;
import java.util.ArrayList;
import java.util.List;

/** The leases for one frame. */
final class LeaseFrame {
  /** The receiver checks all signatures of a frame before it answers the next ping. */
  static final int MOST_ROWS = 48;

  private static final int ROOM =
      Limits.FRAME_BYTES - PacketWriter.OVERHEAD - (Limits.LEASE_BUCKETS + 2) * Long.BYTES;

  final List<LeaseRow> rows = new ArrayList<>();
  private int bytes;

  /** Adds a lease if it fits, and returns whether it does. The first one always does. */
  boolean add(LeaseRow row) {
    int size = row.entries().stream().mapToInt(PacketWriter::sizeOf).sum();
    if (rows.size() == MOST_ROWS || bytes + size > ROOM) {
      return false;
    }
    rows.add(row);
    bytes += size;
    return true;
  }

  List<Message> endingWith(LeaseSums end) {
    List<Message> messages = new ArrayList<>();
    rows.forEach(row -> messages.addAll(row.entries()));
    messages.add(end);
    return messages;
  }
}
