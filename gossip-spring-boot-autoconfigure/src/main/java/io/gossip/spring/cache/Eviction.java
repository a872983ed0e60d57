package io.gossip.spring.cache;

import io.gossip.Messages;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What to remove from one cache, as it travels. A message holds one or more: each is the name, the
 * number of keys as a byte, and the keys. Texts are as {@link DataOutputStream#writeUTF} writes
 * them, which keeps every Java string as it is.
 *
 * @param cache name of the cache
 * @param keys the {@linkplain KeyText texts} of the keys; none stands for the whole cache
 */
record Eviction(String cache, List<String> keys) {

  static final String MESSAGE = "gossip.cache";
  static final int MAX_PAYLOAD_BYTES = Messages.MAX_BYTES - MESSAGE.length();

  /** The room for the keys of one cache. Their number fits into a byte, as each takes three. */
  static final int MAX_KEYS_BYTES = 512;

  /** The longest name in characters with which a full eviction always fits into a message. */
  static final int MAX_NAME_LENGTH = 128;

  static Eviction clear(String cache) {
    return new Eviction(cache, List.of());
  }

  boolean isClear() {
    return keys.isEmpty();
  }

  /** Returns the number of keys, and 1 for a clear. */
  int count() {
    return Math.max(1, keys.size());
  }

  boolean fits() {
    return keysBytes() <= MAX_KEYS_BYTES;
  }

  int bytes() {
    return textBytes(cache) + 1 + keysBytes();
  }

  /** Returns an eviction that does what this and the other do. It may not fit. */
  Eviction and(Eviction other) {
    return isClear() || other.isClear()
        ? clear(cache)
        : new Eviction(
            cache, Stream.concat(keys.stream(), other.keys.stream()).distinct().toList());
  }

  static byte[] write(List<Eviction> evictions) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (DataOutputStream out = new DataOutputStream(bytes)) {
      for (Eviction eviction : evictions) {
        out.writeUTF(eviction.cache);
        out.writeByte(eviction.keys.size());
        for (String key : eviction.keys) {
          out.writeUTF(key);
        }
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return bytes.toByteArray();
  }

  /** Returns the evictions in a payload, or {@code null} if it cannot be read. */
  static @Nullable List<Eviction> read(byte[] payload) {
    List<Eviction> evictions = new ArrayList<>();
    try (DataInputStream in = new DataInputStream(new ByteArrayInputStream(payload))) {
      while (in.available() > 0) {
        String cache = in.readUTF();
        List<String> keys = new ArrayList<>();
        for (int left = in.readUnsignedByte(); left > 0; left--) {
          keys.add(in.readUTF());
        }
        evictions.add(new Eviction(cache, keys));
      }
      return evictions;
    } catch (IOException e) {
      return null;
    }
  }

  private int keysBytes() {
    return keys.stream().mapToInt(Eviction::textBytes).sum();
  }

  private static int textBytes(String text) {
    return 2 + text.chars().map(c -> c > 0x7ff ? 3 : c > 0x7f || c == 0 ? 2 : 1).sum();
  }
}
