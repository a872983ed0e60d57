package io.gossip.wire;

/**
 * The part of a view hash that one active member adds. A view hash is the sum of these parts over
 * the members of a view, or of one bucket of it, modulo 2^64. It can therefore be updated with one
 * addition per change, and does not depend on the order of the members.
 *
 * <p>It does not protect against attacks: a host that can choose handles can give two different
 * views the same hash.
 */
public final class ViewHash {

  private ViewHash() {}

  /** Returns the part of one member. It is the same for an ALIVE and a SUSPECT member. */
  public static long of(long handle, int incarnation, long stateVersion) {
    return mix(mix(mix(handle) + Integer.toUnsignedLong(incarnation)) + stateVersion);
  }

  /**
   * The finalizer of SplitMix64: if one bit of the input changes, each bit of the result changes
   * with a probability of one half.
   */
  static long mix(long input) {
    long z = input;
    z = (z ^ (z >>> 30)) * 0xBF58476D1CE4E5B9L;
    z = (z ^ (z >>> 27)) * 0x94D049BB133111EBL;
    return z ^ (z >>> 31);
  }
}
