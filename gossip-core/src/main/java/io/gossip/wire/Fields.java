package io.gossip.wire;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** Named texts. They stay encoded, because each member holds thousands of them. Immutable. */
public final class Fields {
  public static final Fields NONE = new Fields(new byte[0], 0);

  private final byte[] bytes;
  private final int count;

  private Fields(byte[] bytes, int count) {
    this.count = count;
    this.bytes = bytes;
  }

  /**
   * Encodes texts.
   *
   * @throws IllegalArgumentException if they are too long, or have half a surrogate pair
   */
  public static Fields of(Map<String, String> texts) {
    Map<String, String> ordered = new TreeMap<>();
    ordered.putAll(texts);
    ByteSink counter = ByteSink.counting();
    encode(ordered, counter);
    if (counter.count() > Limits.FIELDS_BYTES) {
      throw new IllegalArgumentException(
          "the fields may have "
              + Limits.FIELDS_BYTES
              + " bytes together, but have "
              + counter.count());
    }
    byte[] bytes = new byte[counter.count()];
    encode(ordered, ByteSink.into(ByteBuffer.wrap(bytes)));
    return new Fields(bytes, ordered.size());
  }

  static Fields read(ByteSource in) throws MalformedPacketException {
    byte[] bytes = in.bytes((int) in.varint(Limits.FIELDS_BYTES));
    return new Fields(bytes, decode(bytes, (name, text) -> {}));
  }

  /** Returns a new map, ordered by name. */
  public Map<String, String> toMap() {
    Map<String, String> texts = new TreeMap<>();
    try {
      decode(bytes, texts::put);
    } catch (MalformedPacketException e) {
      throw new IllegalStateException("the fields were checked when they were read", e);
    }
    return texts;
  }

  public int count() {
    return count;
  }

  public int size() {
    return bytes.length;
  }

  public boolean isEmpty() {
    return bytes.length == 0;
  }

  void write(ByteSink to) {
    to.varint(bytes.length);
    to.bytes(bytes);
  }

  private static void encode(Map<String, String> texts, ByteSink to) {
    texts.forEach((name, text) -> {
      to.text(name);
      to.text(text);
    });
  }

  /** Returns the number of fields. */
  private static int decode(byte[] bytes, BiConsumer<String, String> each)
      throws MalformedPacketException {
    ByteSource in = new ByteSource(ByteBuffer.wrap(bytes));
    int count = 0;
    for (; in.remaining() > 0; count++) {
      each.accept(in.text(Limits.FIELDS_BYTES), in.text(Limits.FIELDS_BYTES));
    }
    return count;
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof Fields fields && Arrays.equals(bytes, fields.bytes);
  }

  @Override
  public int hashCode() {
    return Arrays.hashCode(bytes);
  }

  @Override
  public String toString() {
    return bytes.length + " bytes";
  }
}
