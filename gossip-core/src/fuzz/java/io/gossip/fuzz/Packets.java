package io.gossip.fuzz;

import io.gossip.wire.Header;
import io.gossip.wire.Limits;
import io.gossip.wire.Message;
import io.gossip.wire.PacketWriter;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.zip.CRC32C;

/** Creates packets with a valid header, so that their bytes pass the first checks. */
final class Packets {

  static final String CLUSTER = "default";
  static final long CLUSTER_HASH = Header.clusterHash(CLUSTER);

  private static final int CHECKSUM_AT = 4;
  private static final int CLUSTER_AT = 8;
  private static final int INCARNATION_AT = 32;

  private Packets() {}

  /**
   * Returns a packet as docs/contributing/PROTOCOL.md describes it, with a valid checksum.
   *
   * @param rest the bytes after the view hash: the incarnation and the messages
   */
  static byte[] around(byte[] rest, int flags, long sender, long viewHash) {
    ByteBuffer packet = ByteBuffer.allocate(INCARNATION_AT + rest.length);
    packet.putShort((short) 0x4753).put((byte) 1).put((byte) flags).putInt(0);
    packet.putLong(CLUSTER_HASH).putLong(sender).putLong(viewHash).put(rest);
    CRC32C crc = new CRC32C();
    crc.update(packet.array(), 0, CHECKSUM_AT);
    crc.update(packet.array(), CLUSTER_AT, packet.capacity() - CLUSTER_AT);
    packet.putInt(CHECKSUM_AT, (int) crc.getValue());
    return packet.array();
  }

  /**
   * Returns a packet with these messages. Messages that break a rule or do not fit are left out.
   */
  static byte[] of(Header header, List<? extends Message> messages) {
    return of(header, messages, 0);
  }

  /** Returns such a packet that names its addressee, unless that is 0. */
  static byte[] of(Header header, List<? extends Message> messages, long addressee) {
    PacketWriter writer = new PacketWriter(Limits.FRAME_BYTES);
    writer.begin(header, Limits.FRAME_BYTES);
    if (addressee != 0) {
      writer.addAddressee(addressee);
    }
    for (Message message : messages) {
      add(writer, message);
    }
    return bytes(writer.finish());
  }

  private static boolean add(PacketWriter writer, Message message) {
    try {
      return writer.add(message);
    } catch (IllegalArgumentException e) {
      return false; // the message breaks a rule of the protocol
    }
  }

  static byte[] bytes(ByteBuffer buffer) {
    byte[] bytes = new byte[buffer.remaining()];
    buffer.duplicate().get(bytes);
    return bytes;
  }
}
