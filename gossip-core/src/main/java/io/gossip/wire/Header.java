package io.gossip.wire;

import io.gossip.membership.Sha256;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/**
 * The header of a packet.
 *
 * @param version the protocol version of the packet, 1 to 255
 * @param flags see {@link #flags}, 0 to 255; bits without a meaning yet are ignored
 * @param cluster {@linkplain #clusterHash hash} of the cluster's name
 * @param sender handle of the sending member or joiner
 * @param incarnation incarnation of the sender; unsigned
 * @param viewHash the sender's view hash, over all its active members
 */
public record Header(
    int version, int flags, long cluster, long sender, int incarnation, long viewHash) {

  /**
   * The flag with which the sender asks for the receiver's rumors in return, if the view hashes
   * differ.
   */
  public static final int PULL = 1;

  /** The highest local health score that is sent. Higher scores are sent as this one. */
  public static final int MAX_HEALTH = 14;

  private static final int HEALTH_SHIFT = 4;

  /** Returns the flags of a packet, which include the local health score of its sender. */
  public static int flags(boolean pull, int health) {
    return (pull ? PULL : 0) | (Math.min(health, MAX_HEALTH) + 1) << HEALTH_SHIFT;
  }

  /** Returns the sender's local health score, or -1 if the packet does not contain it. */
  public int health() {
    return ((flags >> HEALTH_SHIFT) & 0xF) - 1;
  }

  /** Returns whether the sender asks for rumors in return. */
  public boolean pulls() {
    return (flags & PULL) != 0;
  }

  /**
   * Returns the number that stands for a cluster's name in packets: the first 64 bits of SHA-256
   * over its UTF-8 bytes. Never 0.
   */
  public static long clusterHash(String name) {
    long hash = ByteBuffer.wrap(Sha256.of(name.getBytes(StandardCharsets.UTF_8))).getLong();
    return hash == 0 ? 1 : hash;
  }
}
