package io.gossip.wire;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/**
 * A frame that says why a stream is refused, between nodes that cannot read each other's packets.
 * It is not authenticated, so it changes only texts for people.
 *
 * @param kind what the sender says
 * @param cluster the name of the sender's cluster, for {@link Kind#CLUSTER_NAME}; else empty
 */
public record Notice(Kind kind, String cluster) {
  /** {@code GN}. */
  private static final short MAGIC = 0x474E;

  private static final int HEADER_BYTES = 3;

  /** What a notice says. */
  public enum Kind {
    /** The stream was opened for another cluster than the sender's. */
    OTHER_CLUSTER(1),
    /** The stream was opened with encryption, but the sender has no keys. */
    NO_KEYS(2),
    /** The answer to {@link #OTHER_CLUSTER}: the cluster for which the stream was opened. */
    CLUSTER_NAME(3);

    private final int code;

    Kind(int code) {
      this.code = code;
    }
  }

  /** Reads a frame without changing its buffer. Returns {@code null} if it is no known notice. */
  public static @Nullable Notice read(ByteBuffer frame) {
    ByteBuffer bytes = frame.slice();
    if (bytes.remaining() < HEADER_BYTES
        || bytes.remaining() > HEADER_BYTES + Limits.CLUSTER_BYTES
        || bytes.getShort() != MAGIC) {
      return null;
    }
    byte code = bytes.get();
    for (Kind kind : Kind.values()) {
      if (kind.code == code) {
        return new Notice(
            kind, StandardCharsets.UTF_8.decode(bytes).toString().replaceAll("[\\p{C}\\v]", " "));
      }
    }
    return null;
  }

  /** Returns the frame. */
  public ByteBuffer frame() {
    byte[] name = cluster.getBytes(StandardCharsets.UTF_8);
    return ByteBuffer.allocate(HEADER_BYTES + name.length)
        .putShort(MAGIC)
        .put((byte) kind.code)
        .put(name)
        .flip();
  }
}
