package io.gossip.swim.view;

import io.gossip.wire.Limits;
import java.util.List;

/**
 * The view hash in parts: sums over the active members, in buckets by the first bits of their
 * handles. Any number of bits can be used. So two views can be compared bucket by bucket.
 *
 * <p>Only the leaves are kept, and only after they are needed for the first time: a small view, or
 * one that agrees with all others, costs nothing. The sums of a coarser level are added up from the
 * leaves.
 */
public final class HashTree {

  /** The finest level that is kept: the sums of one level fit a datagram. */
  static final int LEAF_BITS = Limits.BUCKET_BITS;

  /** Up to this many members, a list of all of them takes little more room than the sums. */
  private static final int MAX_WITHOUT_BUCKETS = 96;

  private static final long[] NOT_KEPT = {};

  private long[] leaves = NOT_KEPT;

  /**
   * Returns the number of bits at which views of this size are compared. There are then about as
   * many buckets as there are members in each; 0 for a view that is too small for buckets.
   */
  public static int bits(int members) {
    if (members <= MAX_WITHOUT_BUCKETS) {
      return 0;
    }
    int bits = 1;
    while (bits < LEAF_BITS && 1L << (2 * bits) < members) {
      bits++;
    }
    return bits;
  }

  /** Returns the bucket of a handle at a number of bits, 1 or more. */
  static int bucket(long handle, int bits) {
    return (int) (handle >>> (Long.SIZE - bits));
  }

  /** Returns the first handle of a bucket. */
  public static long firstHandle(int bucket, int bits) {
    return (long) bucket << (Long.SIZE - bits);
  }

  /** Returns the last handle of a bucket. */
  public static long lastHandle(int bucket, int bits) {
    return firstHandle(bucket, bits) | (-1L >>> bits);
  }

  /**
   * Adds the term of a member that is now part of the view hash. For a member that no longer is,
   * the term is negated.
   */
  void add(long handle, long term) {
    if (leaves.length > 0) {
      leaves[bucket(handle, LEAF_BITS)] += term;
    }
  }

  /**
   * Returns the sum of each bucket.
   *
   * @param bits 1 to {@value #LEAF_BITS}
   * @param active the members that count
   */
  long[] sums(int bits, List<Peer> active) {
    if (leaves.length == 0) {
      leaves = sumLeaves(active);
    }
    long[] sums = new long[1 << bits];
    for (int leaf = 0; leaf < leaves.length; leaf++) {
      sums[leaf >>> (LEAF_BITS - bits)] += leaves[leaf];
    }
    return sums;
  }

  private static long[] sumLeaves(List<Peer> active) {
    long[] sums = new long[1 << LEAF_BITS];
    for (int i = 0; i < active.size(); i++) {
      Peer peer = active.get(i);
      sums[bucket(peer.handle, LEAF_BITS)] += peer.term();
    }
    return sums;
  }
}
