package io.gossip.spring.cache;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What to remove from one cache, as it travels. A message holds one or more: each is the name, the
 * number of keys as a byte, and the keys. Texts are as {@link DataOutputStream#writeUTF} writes
 * them, which keeps every Java string as it is.
 *
 * @param cache name of the cache
 * @param keys the {@linkplain KeyText texts} or {@linkplain KeyHash hashes} of the keys; none
 *     stands for the whole cache
 * @param keyVersion the sender's {@linkplain KeyVersions version}, or empty. It travels before the
 *     eviction as the only key of a cache with an empty name, which older members ignore
 */
record Eviction(String cache, List<String> keys, String keyVersion) {

  static final String MESSAGE = "gossip.cache";

  /** The number of keys travels as one byte. */
  private static final int MOST_KEYS = 255;

  /** An eviction or a message that has reached this size gets no more. */
  static final int FULL_BYTES = 32 * 1024;

  static final int MAX_NAME_LENGTH = 128;

  Eviction(String cache, List<String> keys) {
    this(cache, keys, "");
  }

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

  int bytes() {
    int version = hasVersion() ? textBytes("") + 1 + textBytes(keyVersion) : 0;
    return version + textBytes(cache) + 1 + keysBytes();
  }

  /** Returns evictions that do the same, and can each be written. */
  List<Eviction> split() {
    List<Eviction> parts = new ArrayList<>();
    int start = 0;
    int bytes = 0;
    for (int i = 0; i < keys.size(); i++) {
      if (i - start == MOST_KEYS || bytes >= FULL_BYTES) {
        parts.add(new Eviction(cache, keys.subList(start, i), keyVersion));
        start = i;
        bytes = 0;
      }
      bytes += textBytes(keys.get(i));
    }
    parts.add(new Eviction(cache, keys.subList(start, keys.size()), keyVersion));
    return parts;
  }

  static byte[] write(List<Eviction> evictions) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (DataOutputStream out = new DataOutputStream(bytes)) {
      for (Eviction eviction : evictions) {
        if (eviction.hasVersion()) {
          out.writeUTF("");
          out.writeByte(1);
          out.writeUTF(eviction.keyVersion);
        }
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
      String version = "";
      while (in.available() > 0) {
        String cache = in.readUTF();
        List<String> keys = new ArrayList<>();
        for (int left = in.readUnsignedByte(); left > 0; left--) {
          keys.add(in.readUTF());
        }
        if (cache.isEmpty() && keys.size() == 1) {
          version = keys.get(0);
        } else {
          evictions.add(new Eviction(cache, keys, version));
          version = "";
        }
      }
      return evictions;
    } catch (IOException e) {
      return null;
    }
  }

  private boolean hasVersion() {
    return !keyVersion.isEmpty() && !isClear();
  }

  private int keysBytes() {
    return keys.stream().mapToInt(Eviction::textBytes).sum();
  }

  private static int textBytes(String text) {
    return 2 + text.chars().map(c -> c > 0x7ff ? 3 : c > 0x7f || c == 0 ? 2 : 1).sum();
  }
}
