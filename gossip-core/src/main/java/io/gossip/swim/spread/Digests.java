package io.gossip.swim.spread;

import io.gossip.swim.view.MembershipList;
import io.gossip.swim.view.Peer;
import io.gossip.wire.Message;
import io.gossip.wire.PacketWriter;
import io.gossip.wire.RepairMessage.Digest;
import io.gossip.wire.RepairMessage.DigestEntry;
import io.gossip.wire.Update;
import java.util.ArrayList;
import java.util.List;

/**
 * Digests of ranges of handles. They are cut so that each datagram is filled, and there are no more
 * of them than fit a given number of datagrams.
 */
final class Digests {

  /** Type, length, both ends of the range and the number of entries. */
  private static final int HEAD_BYTES = 1 + 3 + 8 + 8 + 3;

  /** Handle, incarnation and state version at their largest. */
  private static final int LARGEST_ENTRY_BYTES = 8 + 5 + 9;

  /**
   * The most entries in one message, whatever their size: as many as fit a datagram of the smallest
   * budget.
   */
  private static final int MAX_ENTRIES = 55;

  private final MembershipList list;
  private final int packetRoom;
  private final List<Message> messages = new ArrayList<>();
  private int packetsLeft;
  private int room;
  private long stoppedAt;

  /**
   * Creates an empty list of digests.
   *
   * @param datagramBytes the budget of a datagram
   * @param packets the most datagrams, at least 1
   */
  Digests(MembershipList list, int datagramBytes, int packets) {
    this.list = list;
    this.packetRoom = datagramBytes - PacketWriter.OVERHEAD;
    this.packetsLeft = packets - 1;
    this.room = packetRoom;
  }

  /** Returns how many entries of any size fit a packet of this size. */
  static int entriesIn(int packetBytes) {
    int room = packetBytes - PacketWriter.OVERHEAD - HEAD_BYTES;
    return Math.min(MAX_ENTRIES, room / LARGEST_ENTRY_BYTES);
  }

  /** Cuts entries into lists that each fit a packet of this size. */
  static List<List<DigestEntry>> slices(List<DigestEntry> entries, int packetBytes) {
    int each = entriesIn(packetBytes);
    List<List<DigestEntry>> slices = new ArrayList<>();
    for (int i = 0; i < entries.size(); i += each) {
      slices.add(List.copyOf(entries.subList(i, Math.min(entries.size(), i + each))));
    }
    return slices;
  }

  /** Returns the entry of a member in a digest or an offer. */
  static DigestEntry entry(Peer peer) {
    return new DigestEntry(peer.handle, peer.incarnation(), peer.member.stateVersion());
  }

  /** Puts a record in front of the digests. Its packet also names the receiver. */
  void put(Update.Alive record) {
    messages.add(record);
    room -= PacketWriter.ADDRESSEE_BYTES + PacketWriter.sizeOf(record);
  }

  /**
   * Adds the active members of a range, both ends included.
   *
   * @return whether all of them fit; if not, {@link #stoppedAt} says where to continue
   */
  boolean add(long from, long to) {
    if (!makeRoom(from)) {
      return false;
    }
    List<DigestEntry> entries = new ArrayList<>();
    long begin = from;
    for (Peer peer : list.kept(from, to)) {
      if (!peer.isActive()) {
        continue;
      }
      DigestEntry entry = entry(peer);
      int bytes = PacketWriter.sizeOf(entry);
      if (bytes > room) {
        messages.add(new Digest(begin, peer.handle - 1, entries));
        entries = new ArrayList<>();
        begin = peer.handle;
        if (!makeRoom(begin)) {
          return false;
        }
      }
      entries.add(entry);
      room -= bytes;
    }
    messages.add(new Digest(begin, to, entries));
    return true;
  }

  /**
   * Makes room for the head of a digest and at least one entry. Returns whether that was possible.
   */
  private boolean makeRoom(long next) {
    if (room < HEAD_BYTES + LARGEST_ENTRY_BYTES) {
      if (packetsLeft == 0) {
        stoppedAt = next;
        return false;
      }
      packetsLeft--;
      room = packetRoom;
    }
    room -= HEAD_BYTES;
    return true;
  }

  /** Returns the next handle, for which there was no room any more. */
  long stoppedAt() {
    return stoppedAt;
  }

  List<Message> messages() {
    return messages;
  }
}
