package io.gossip.wire;

import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Writes the bytes of a message into a buffer, or only counts them. The same code does both, so
 * that the counted size and the written size cannot differ.
 */
final class ByteSink {

  private final @Nullable ByteBuffer bytes;
  private int count;

  private ByteSink(@Nullable ByteBuffer bytes) {
    this.bytes = bytes;
  }

  static ByteSink into(ByteBuffer bytes) {
    return new ByteSink(bytes);
  }

  static ByteSink counting() {
    return new ByteSink(null);
  }

  /** Returns the number of bytes so far. */
  int count() {
    return count;
  }

  ByteSink int8(int value) {
    if (bytes != null) {
      bytes.put((byte) value);
    }
    count++;
    return this;
  }

  ByteSink flag(boolean value) {
    return int8(value ? 1 : 0);
  }

  ByteSink int16(int value) {
    return int8(value >> Byte.SIZE).int8(value);
  }

  ByteSink int64(long value) {
    if (bytes != null) {
      bytes.putLong(value);
    }
    count += Long.BYTES;
    return this;
  }

  ByteSink varint(long value) {
    if (bytes != null) {
      Varint.write(value, bytes);
    }
    count += Varint.size(value);
    return this;
  }

  ByteSink incarnation(int value) {
    return varint(Integer.toUnsignedLong(value));
  }

  ByteSink bytes(byte[] value) {
    if (bytes != null) {
      bytes.put(value);
    }
    count += value.length;
    return this;
  }

  ByteSink zeros(int length) {
    return bytes(new byte[length]);
  }

  ByteSink text(String value) {
    return text(value, 0);
  }

  /** Writes the length plus one, or 0 if there is no text. */
  ByteSink textOrNull(@Nullable String value) {
    return value == null ? varint(0) : text(value, 1);
  }

  private ByteSink text(String value, int added) {
    int length = Utf8.length(value);
    if (length < 0) {
      throw new IllegalArgumentException("half a surrogate pair in '" + value + "'");
    }
    varint(length + added);
    if (bytes != null) {
      bytes.put(value.getBytes(StandardCharsets.UTF_8));
    }
    count += length;
    return this;
  }

  ByteSink address(InetSocketAddress value) {
    byte[] raw = value.getAddress().getAddress();
    return int8(raw.length).bytes(raw).int16(value.getPort());
  }

  /** Writes the signature at the end of a message, if there is one. */
  ByteSink signature(@Nullable Signature signature) {
    if (signature != null) {
      signature.write(int8(Signature.MARKER));
    }
    return this;
  }

  /** Writes the number of items, and then each one. */
  <T> ByteSink list(List<T> items, BiConsumer<T, ByteSink> each) {
    varint(items.size());
    for (T item : items) {
      each.accept(item, this);
    }
    return this;
  }

  ByteSink longs(List<Long> values) {
    return list(values, (value, to) -> to.int64(value));
  }

  ByteSink addresses(List<InetSocketAddress> values) {
    return list(values, (value, to) -> to.address(value));
  }
}
