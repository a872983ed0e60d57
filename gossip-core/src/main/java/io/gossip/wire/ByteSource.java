package io.gossip.wire;

import static io.gossip.wire.MalformedPacketException.malformed;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Reads values from bytes that can come from any host. Every method either returns a valid value or
 * throws {@link MalformedPacketException}, and allocates no more memory than the remaining bytes
 * justify.
 */
final class ByteSource {

  /** Reads one item of a list. */
  interface Item<T> {
    T read() throws MalformedPacketException;
  }

  private static final int LEAST_ADDRESS_BYTES = 1 + 4 + 2;

  private final ByteBuffer bytes;

  /** Reads from the buffer's position on, and moves the position. */
  ByteSource(ByteBuffer bytes) {
    this.bytes = bytes;
  }

  int remaining() {
    return bytes.remaining();
  }

  /** Returns whether the next byte is this marker, and skips it if so. */
  boolean skipMarker(int marker) {
    boolean follows = bytes.hasRemaining() && (bytes.get(bytes.position()) & 0xFF) == marker;
    if (follows) {
      bytes.get();
    }
    return follows;
  }

  int int8() throws MalformedPacketException {
    require(1);
    return bytes.get() & 0xFF;
  }

  int int16() throws MalformedPacketException {
    require(Short.BYTES);
    return bytes.getShort() & 0xFFFF;
  }

  long int64() throws MalformedPacketException {
    require(Long.BYTES);
    return bytes.getLong();
  }

  /** Reads a number from 0 to {@code max}, which must be written in as few bytes as possible. */
  long varint(long max) throws MalformedPacketException {
    long value = 0;
    for (int shift = 0; shift < 63; shift += 7) {
      int b = int8();
      value |= (long) (b & 0x7F) << shift;
      if (b < 0x80) {
        if (b == 0 && shift > 0) {
          throw malformed("a number longer than it needs to be");
        }
        if (value > max) {
          throw malformed("a number above its limit");
        }
        return value;
      }
    }
    throw malformed("a number without an end");
  }

  int incarnation() throws MalformedPacketException {
    return (int) varint(0xFFFF_FFFFL);
  }

  /** Reads the number of items that follow, and checks that there are enough bytes for them. */
  int count(int max, int leastBytesEach) throws MalformedPacketException {
    int count = (int) varint(max);
    if (count > bytes.remaining() / leastBytesEach) {
      throw malformed("more items than bytes");
    }
    return count;
  }

  /** Reads the number of items, and then each one. */
  <T> List<T> list(int max, int leastBytesEach, Item<T> each) throws MalformedPacketException {
    int count = count(max, leastBytesEach);
    List<T> items = new ArrayList<>(count);
    for (int i = 0; i < count; i++) {
      items.add(each.read());
    }
    return Collections.unmodifiableList(items);
  }

  List<Long> longs() throws MalformedPacketException {
    return list(1 << 16, Long.BYTES, this::int64);
  }

  List<InetSocketAddress> addresses(int max) throws MalformedPacketException {
    return list(max, LEAST_ADDRESS_BYTES, this::address);
  }

  boolean flag() throws MalformedPacketException {
    return (int8() & 1) != 0;
  }

  /** Reads the version of a state. */
  long version() throws MalformedPacketException {
    return varint(Limits.MAX_STATE_VERSION);
  }

  /** Reads the signature at the end of a message, if there is one. */
  @Nullable Signature signature() throws MalformedPacketException {
    return skipMarker(Signature.MARKER) ? Signature.read(this) : null;
  }

  void skip(int length) throws MalformedPacketException {
    require(length);
    bytes.position(bytes.position() + length);
  }

  byte[] bytes(int length) throws MalformedPacketException {
    require(length);
    byte[] value = new byte[length];
    bytes.get(value);
    return value;
  }

  String text(int maxBytes) throws MalformedPacketException {
    return decode((int) varint(maxBytes));
  }

  @Nullable String textOrNull(int maxBytes) throws MalformedPacketException {
    int length = (int) varint(maxBytes + 1L);
    return length == 0 ? null : decode(length - 1);
  }

  /** The JDK replaces what is not UTF-8, so such a text gives other bytes. */
  private String decode(int length) throws MalformedPacketException {
    byte[] raw = bytes(length);
    String text = new String(raw, StandardCharsets.UTF_8);
    if (!Arrays.equals(raw, text.getBytes(StandardCharsets.UTF_8))) {
      throw malformed("text that is not UTF-8");
    }
    return text;
  }

  InetSocketAddress address() throws MalformedPacketException {
    int length = int8();
    if (length != 4 && length != 16) {
      throw malformed("an address of neither 4 nor 16 bytes");
    }
    try {
      return new InetSocketAddress(InetAddress.getByAddress(bytes(length)), int16());
    } catch (UnknownHostException e) {
      throw malformed("an address of no known kind");
    }
  }

  /**
   * Limits reading to the next {@code length} bytes. Returns the previous limit, for {@link
   * #restoreLimit}.
   */
  int limitTo(int length) throws MalformedPacketException {
    require(length);
    int limit = bytes.limit();
    bytes.limit(bytes.position() + length);
    return limit;
  }

  /** Skips the unread rest of the limited part, and sets the limit back to {@code limit}. */
  void restoreLimit(int limit) {
    bytes.position(bytes.limit()).limit(limit);
  }

  private void require(int length) throws MalformedPacketException {
    if (length > bytes.remaining()) {
      throw malformed("cut short");
    }
  }
}
