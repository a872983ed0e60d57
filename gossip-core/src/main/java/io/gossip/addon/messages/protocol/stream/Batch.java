package io.gossip.addon.messages.protocol.stream;

import io.gossip.membership.Sha256;
import io.gossip.wire.Limits;
import io.gossip.wire.Payload;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** Messages of one publisher that are stored, signed and sent together. Immutable. */
public final class Batch {

  /** The most bytes of a message: its name in UTF-8 and its payload. */
  public static final int MESSAGE_BYTES = 256 * 1024;

  /** The bytes before each message: the lengths of its name and of its payload. */
  public static final int HEADER_BYTES = 1 + Integer.BYTES;

  /** The memory that a batch takes beside its bytes. */
  public static final int OVERHEAD = 256;

  /** A batch grows beyond this size only for a single message. */
  private static final int USUAL_BYTES = 32 * 1024;

  private final byte[] bytes;
  private final int count;

  private Batch(byte[] bytes, int count) {
    this.bytes = bytes;
    this.count = count;
  }

  /** Reads the rest of a buffer. Returns {@code null} unless that is one or more valid messages. */
  static @Nullable Batch read(ByteBuffer from) {
    int start = from.position();
    int count = 0;
    int nameBytes = 0;
    for (; from.remaining() >= HEADER_BYTES; count++) {
      int newNameBytes = Byte.toUnsignedInt(from.get());
      int payloadBytes = from.getInt();
      nameBytes = newNameBytes == 0 ? nameBytes : newNameBytes;
      if (nameBytes == 0
          || payloadBytes < 0
          || payloadBytes > MESSAGE_BYTES - nameBytes
          || newNameBytes + payloadBytes > from.remaining()
          || (newNameBytes > 0 && !readName(from, newNameBytes))) {
        return null;
      }
      from.position(from.position() + payloadBytes);
    }
    if (count == 0 || from.hasRemaining()) {
      return null;
    }
    byte[] bytes = new byte[from.position() - start];
    from.get(start, bytes);
    return new Batch(bytes, count);
  }

  private static boolean readName(ByteBuffer from, int length) {
    byte[] bytes = new byte[length];
    from.get(bytes);
    String name = new String(bytes, StandardCharsets.UTF_8);
    return Limits.isMessageName(name)
        && Arrays.equals(bytes, name.getBytes(StandardCharsets.UTF_8));
  }

  public int count() {
    return count;
  }

  /** Returns the bytes of memory that it takes. */
  public int memory() {
    return OVERHEAD + bytes.length;
  }

  public Reader reader() {
    return new Reader();
  }

  ByteBuffer bytes() {
    return ByteBuffer.wrap(bytes);
  }

  Payload hash() {
    return new Payload(Sha256.of(bytes));
  }

  /** Reads the messages in their order. */
  public final class Reader {
    private final ByteBuffer rest = bytes();
    private String name = "";

    private Reader() {}

    public boolean hasNext() {
      return rest.hasRemaining();
    }

    /** Moves to the next message, and returns its payload, which must not be changed. */
    public ByteBuffer next() {
      int nameBytes = Byte.toUnsignedInt(rest.get());
      int payloadBytes = rest.getInt();
      if (nameBytes > 0) {
        name = new String(bytes, rest.position(), nameBytes, StandardCharsets.UTF_8);
      }
      int start = rest.position() + nameBytes;
      rest.position(start + payloadBytes);
      return ByteBuffer.wrap(bytes, start, payloadBytes);
    }

    /** Returns the name of the message that was read last. */
    public String name() {
      return name;
    }
  }

  /** Gathers valid messages. It can be used again after {@link #build}. */
  public static final class Builder {
    private ByteBuffer buffer = ByteBuffer.allocate(0);
    private byte @Nullable [] lastName;
    private int count;

    public boolean isEmpty() {
      return count == 0;
    }

    public boolean hasRoomFor(int messageBytes) {
      return isEmpty() || buffer.position() + HEADER_BYTES + messageBytes <= USUAL_BYTES;
    }

    /**
     * Adds a message, and returns by how much the {@link Batch#memory} grows. A repeated name is
     * left out.
     */
    public int add(byte[] name, byte[] payload) {
      int nameBytes = Arrays.equals(name, lastName) ? 0 : name.length;
      int size = HEADER_BYTES + nameBytes + payload.length;
      if (buffer.remaining() < size) {
        buffer = ByteBuffer.allocate(2 * buffer.position() + size).put(buffer.flip());
      }
      buffer.put((byte) nameBytes).putInt(payload.length).put(name, 0, nameBytes).put(payload);
      lastName = name;
      return count++ == 0 ? OVERHEAD + size : size;
    }

    public Batch build() {
      Batch batch = new Batch(new byte[buffer.position()], count);
      buffer.flip().get(batch.bytes).clear();
      lastName = null;
      count = 0;
      return batch;
    }
  }
}
