package io.gossip.membership;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/**
 * The identity of one process of a member: the member's id and the generation of the process.
 *
 * @param id the id of the member
 * @param generation start time of the process, in milliseconds since 1970; a later process with the
 *     same id always has a higher generation
 */
public record Identity(NodeId id, long generation) {

  /**
   * Returns the number that stands for this identity in packets: the first 64 bits of SHA-256 over
   * the id in UTF-8, a zero byte and the big-endian generation. It is never 0, which means "no
   * member" in packets.
   */
  public long handle() {
    byte[] name = id.value().getBytes(StandardCharsets.UTF_8);
    ByteBuffer input = ByteBuffer.allocate(name.length + 1 + Long.BYTES);
    input.put(name).put((byte) 0).putLong(generation);
    long handle = ByteBuffer.wrap(Sha256.of(input.array())).getLong();
    return handle == 0 ? 1 : handle;
  }

  @Override
  public String toString() {
    return id + "@" + generation;
  }
}
