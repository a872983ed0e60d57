package io.gossip.wire;

import java.nio.ByteBuffer;
import java.util.zip.CRC32C;

/**
 * Writes packets, one after the other, into one buffer. Not thread-safe.
 *
 * <p>For each packet, call {@link #begin}, then {@link #add} any number of times, then {@link
 * #finish}. A packet never exceeds the budget that was given to {@code begin}.
 */
public final class PacketWriter {

  /** The largest number of bytes before the first message of a packet, including the checksum. */
  public static final int OVERHEAD = PacketLayout.HEADER_BYTES + 5;

  /**
   * The largest size of an {@link Update.State} without its entries: type, length, handle, four
   * versions and the number of entries.
   */
  public static final int STATE_OVERHEAD = 1 + 3 + 8 + 4 * 8 + 1;

  /** The number of bytes that a signature adds to an update. */
  public static final int SIGNATURE_OVERHEAD = 1 + Signature.BYTES;

  /** The number of bytes with which a packet names its addressee: type, length and handle. */
  public static final int ADDRESSEE_BYTES = 1 + 1 + Long.BYTES;

  private final ByteBuffer buffer;
  private final ByteSink sink;
  private final CRC32C checksum = new CRC32C();
  private int count;
  private boolean open;

  /**
   * Creates a writer.
   *
   * @param capacity size of the largest packet, in bytes
   */
  public PacketWriter(int capacity) {
    if (capacity < OVERHEAD) {
      throw new IllegalArgumentException(
          "capacity must be at least " + OVERHEAD + ", but was " + capacity);
    }
    buffer = ByteBuffer.allocate(capacity);
    sink = ByteSink.into(buffer);
  }

  /**
   * Starts a packet. A previous packet that was not finished is discarded.
   *
   * @param budget largest size of this packet in bytes, from {@value #OVERHEAD} to the capacity
   * @throws IllegalArgumentException if the budget or a field of the header is out of range
   */
  public void begin(Header header, int budget) {
    if (budget < OVERHEAD || budget > buffer.capacity()) {
      throw new IllegalArgumentException(
          "budget must be " + OVERHEAD + " to " + buffer.capacity() + ", but was " + budget);
    }
    if (header.version() < 1 || header.version() > 255) {
      throw new IllegalArgumentException("version must be 1 to 255, but was " + header.version());
    }
    if (header.flags() < 0 || header.flags() > 255) {
      throw new IllegalArgumentException("flags must be 0 to 255, but were " + header.flags());
    }
    buffer.clear().limit(budget);
    buffer.putShort(PacketLayout.MAGIC);
    sink.int8(header.version());
    sink.int8(header.flags());
    buffer.putInt(0);
    sink.int64(header.cluster());
    sink.int64(header.sender());
    sink.int64(header.viewHash());
    sink.incarnation(header.incarnation());
    count = 0;
    open = true;
  }

  /**
   * Appends a message if there is room for it. Otherwise the packet does not change.
   *
   * @return whether the message was appended
   * @throws IllegalArgumentException if the message breaks a rule of the protocol; the packet is
   *     unchanged
   * @throws IllegalStateException if no packet was begun
   */
  public boolean add(Message message) {
    requireOpen();
    String violation = message.violation();
    if (violation != null) {
      throw new IllegalArgumentException(violation + " in " + message);
    }
    int body = bodySize(message);
    if (1 + Varint.size(body) + body > buffer.remaining()) {
      return false;
    }
    sink.int8(message.type().code());
    sink.varint(body);
    message.write(sink);
    count++;
    return true;
  }

  /**
   * Names the process that the packet is meant for, if there is room. It does not count as a
   * message.
   *
   * @throws IllegalStateException if no packet was begun
   */
  public void addAddressee(long handle) {
    if (remaining() >= ADDRESSEE_BYTES) {
      sink.int8(PacketLayout.ADDRESSEE_TYPE);
      sink.varint(Long.BYTES);
      sink.int64(handle);
    }
  }

  /**
   * Appends a ping, and fills the rest of the packet with zeros. They belong to the ping, and
   * readers ignore them. There must be room for the ping.
   *
   * @throws IllegalStateException if no packet was begun
   */
  public void addPadded(ProbeMessage.Ping ping) {
    requireOpen();
    int room = buffer.remaining() - 1;
    int body = room - Varint.size(room);
    sink.int8(MessageType.PING.code());
    sink.varint(body);
    ping.write(sink);
    sink.zeros(body - bodySize(ping));
    count++;
  }

  /** Returns the number of bytes that are left for further messages. */
  public int remaining() {
    requireOpen();
    return buffer.remaining();
  }

  /** Returns the number of messages in the packet. */
  public int count() {
    return count;
  }

  /**
   * Ends the packet.
   *
   * @return the packet, from position to limit; valid until the next {@link #begin}
   * @throws IllegalStateException if no packet was begun
   */
  public ByteBuffer finish() {
    requireOpen();
    open = false;
    buffer.flip();
    buffer.putInt(PacketLayout.CHECKSUM_AT, PacketLayout.checksum(buffer, checksum));
    return buffer;
  }

  /**
   * Returns the number of bytes that a message takes in a packet, including its type and length.
   */
  public static int sizeOf(Message message) {
    int body = bodySize(message);
    return 1 + Varint.size(body) + body;
  }

  /** Returns the number of bytes that an entry takes in an {@link Update.State}. */
  public static int sizeOf(Update.Entry entry) {
    ByteSink counter = ByteSink.counting();
    entry.write(counter);
    return counter.count();
  }

  /**
   * Returns the number of bytes that an entry takes in a {@link RepairMessage.Digest}, {@link
   * RepairMessage.Fetch} or {@link RepairMessage.Offer}.
   */
  public static int sizeOf(RepairMessage.DigestEntry entry) {
    ByteSink counter = ByteSink.counting();
    entry.write(counter);
    return counter.count();
  }

  private static int bodySize(Message message) {
    ByteSink counter = ByteSink.counting();
    message.write(counter);
    return counter.count();
  }

  private void requireOpen() {
    if (!open) {
      throw new IllegalStateException("no packet was begun");
    }
  }
}
