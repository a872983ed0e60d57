package io.gossip.wire;

import java.nio.ByteBuffer;
import java.util.zip.CRC32C;

/** The layout of a packet, which its writer and its reader share. */
final class PacketLayout {

  /** {@code GS}. A sealed datagram begins with {@code GX}, a sealed stream with {@code GY}. */
  static final short MAGIC = 0x4753;

  static final int VERSION_AT = 2;
  static final int FLAGS_AT = 3;
  static final int CHECKSUM_AT = 4;
  static final int CLUSTER_AT = 8;
  static final int SENDER_AT = 16;
  static final int VIEW_HASH_AT = 24;

  /**
   * The size of all fields of a header except the incarnation, which comes last and takes 1 to 5
   * bytes.
   */
  static final int HEADER_BYTES = 32;

  /**
   * The type under which a packet names the process that it is meant for. It is written like a
   * message.
   */
  static final int ADDRESSEE_TYPE = 8;

  private PacketLayout() {}

  /**
   * Returns the CRC-32C of all bytes of the packet except the checksum itself.
   *
   * @param packet read from 0 to its limit; its position is 0 afterwards
   */
  static int checksum(ByteBuffer packet, CRC32C crc) {
    int end = packet.limit();
    crc.reset();
    crc.update(packet.position(0).limit(CHECKSUM_AT));
    crc.update(packet.limit(end).position(CLUSTER_AT));
    packet.position(0);
    return (int) crc.getValue();
  }
}
