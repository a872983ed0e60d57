package io.gossip.spring.loadbalancer.calls;

import java.util.Arrays;

/**
 * How long the calls to one service take, as a histogram with a bucket for each power of two.
 *
 * <p>The φ accrual detector (Hayashibara and others, 2004) assumes one normal distribution. That
 * fits heartbeats, but would call each rare slow answer impossible.
 */
final class AnswerTimes {

  /** From a millisecond to more than an hour. */
  private static final int BUCKETS = 24;

  /** Number of answers at which all counts are halved, so that old answers lose their weight. */
  private static final int MEMORY = 2048;

  private final double[] counts = new double[BUCKETS];
  private final long assumedNanos;
  private double total;

  /** Creates a histogram that assumes this longest answer time until the first answer. */
  AnswerTimes(long assumedNanos) {
    this.assumedNanos = assumedNanos;
  }

  void add(long tookNanos) {
    counts[bucket(tookNanos)]++;
    if (++total >= MEMORY) {
      total /= 2;
      Arrays.setAll(counts, i -> counts[i] / 2);
    }
  }

  /**
   * Returns the share of answers that take about this long, or longer. An answer of two thirds of
   * the time counts, so that a time just above a bucket's limit is not taken for a new one.
   */
  double shareAsSlowAs(long nanos) {
    if (total == 0) {
      return nanos < assumedNanos ? 1 : 0;
    }
    double slow = 0;
    for (int i = bucketOfWait(nanos); i < BUCKETS; i++) {
      slow += counts[i];
    }
    return slow / total;
  }

  /** Returns a number that is equal for times with the same {@link #shareAsSlowAs}. */
  int classOf(long nanos) {
    return total == 0 ? (int) shareAsSlowAs(nanos) : bucketOfWait(nanos);
  }

  private static int bucketOfWait(long nanos) {
    return bucket(nanos / 3 * 2);
  }

  private static int bucket(long nanos) {
    return Math.min(Long.SIZE - Long.numberOfLeadingZeros(nanos / 1_000_000), BUCKETS - 1);
  }
}
