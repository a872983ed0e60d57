package io.gossip.wire;

import static io.gossip.wire.MalformedPacketException.malformed;

import io.gossip.membership.ProtocolRange;
import io.gossip.wire.MalformedPacketException.Reason;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * Reads packets from any sender. Whatever the bytes are, it returns a packet or throws {@link
 * MalformedPacketException}, and it allocates memory in proportion to the number of bytes. Not
 * thread-safe.
 */
public final class PacketReader {

  private final long cluster;
  private final ProtocolRange versions;
  private final CRC32C checksum = new CRC32C();

  /**
   * Creates a reader.
   *
   * @param cluster {@linkplain Header#clusterHash hash} of the only cluster whose packets are read
   * @param versions the versions that are read
   */
  public PacketReader(long cluster, ProtocolRange versions) {
    this.cluster = cluster;
    this.versions = versions;
  }

  /**
   * Reads the packet between the buffer's position and limit, and does not change them.
   *
   * <p>If a message cannot be read, the messages before it are returned, and the rest of the packet
   * is lost. If no message was read before it, the whole packet is malformed.
   */
  public Packet read(ByteBuffer in) throws MalformedPacketException {
    ByteBuffer packet = in.slice();
    check(packet);
    int flags = packet.get(PacketLayout.FLAGS_AT) & 0xFF;
    ByteSource source = new ByteSource(packet.position(PacketLayout.HEADER_BYTES));
    Header header =
        new Header(
            packet.get(PacketLayout.VERSION_AT) & 0xFF,
            flags,
            cluster,
            packet.getLong(PacketLayout.SENDER_AT),
            source.incarnation(),
            packet.getLong(PacketLayout.VIEW_HASH_AT));
    List<Message> messages = new ArrayList<>(4);
    int skipped = 0;
    int lost = 0;
    long addressee = 0;
    while (source.remaining() > 0) {
      try {
        if (source.skipMarker(PacketLayout.ADDRESSEE_TYPE)) {
          addressee = addressee(source);
          continue;
        }
        Message message = next(source);
        if (message == null) {
          skipped++;
        } else {
          messages.add(message);
        }
      } catch (MalformedPacketException e) {
        if (messages.isEmpty()) {
          throw e;
        }
        lost = 1;
        break;
      }
    }
    return new Packet(header, Collections.unmodifiableList(messages), skipped, lost, addressee);
  }

  /**
   * Returns whether the bytes begin like a packet of another cluster than the one with this hash.
   */
  public static boolean isOfOtherCluster(ByteBuffer in, long cluster) {
    ByteBuffer packet = in.slice();
    return packet.remaining() > PacketLayout.HEADER_BYTES
        && packet.getShort(0) == PacketLayout.MAGIC
        && packet.getLong(PacketLayout.CLUSTER_AT) != cluster;
  }

  /** Checks the header and the checksum. The cheap checks come first. */
  private void check(ByteBuffer packet) throws MalformedPacketException {
    if (packet.remaining() <= PacketLayout.HEADER_BYTES
        || packet.remaining() > Limits.FRAME_BYTES) {
      throw malformed("a packet that is too short or too long");
    }
    if (packet.getShort(0) != PacketLayout.MAGIC) {
      throw malformed("not a packet of this protocol");
    }
    int version = packet.get(PacketLayout.VERSION_AT) & 0xFF;
    if (version < versions.min() || version > versions.max()) {
      throw new MalformedPacketException(
          Reason.VERSION, "a protocol version that is not supported");
    }
    if (packet.getLong(PacketLayout.CLUSTER_AT) != cluster) {
      throw new MalformedPacketException(Reason.CLUSTER, "a packet of another cluster");
    }
    int expected = packet.getInt(PacketLayout.CHECKSUM_AT);
    if (expected != PacketLayout.checksum(packet, checksum)) {
      throw new MalformedPacketException(Reason.CHECKSUM, "a packet damaged on its way");
    }
  }

  private static long addressee(ByteSource source) throws MalformedPacketException {
    int end = source.limitTo((int) source.varint(Limits.FRAME_BYTES));
    long handle = source.int64();
    source.restoreLimit(end);
    return handle;
  }

  /** Reads the next message. Returns {@code null} if its type or its table is unknown. */
  private static @Nullable Message next(ByteSource source) throws MalformedPacketException {
    int code = source.int8();
    if (code == 0) {
      throw malformed("type 0");
    }
    int end = source.limitTo((int) source.varint(Limits.FRAME_BYTES));
    MessageType type = MessageType.ofCode(code);
    Message message = type == null ? null : type.read(source);
    String violation = message == null ? null : message.violation();
    if (violation != null) {
      throw malformed(violation);
    }
    source.restoreLimit(end);
    return message;
  }
}
