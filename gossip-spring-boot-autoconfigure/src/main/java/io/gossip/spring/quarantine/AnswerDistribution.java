package io.gossip.spring.quarantine;

import java.util.Arrays;

/**
 * The distribution of one instance's answer times, as a histogram with a bucket for each power of
 * two.
 *
 * <p>The φ accrual detector (Hayashibara and others, 2004) assumes one normal distribution. That
 * fits heartbeats, but would call each rare slow answer impossible. Here each bucket has its own
 * bell-shaped tail, which begins at its longest time and falls to 10⁻⁸ at three times that.
 */
final class AnswerDistribution {

  /** From a millisecond to more than an hour. */
  private static final int BUCKETS = 24;

  /** Number of answers at which all counts are halved, so that old answers lose their weight. */
  private static final int MEMORY = 2048;

  private final double[] counts = new double[BUCKETS];
  private final long[] longest = new long[BUCKETS];
  private double total;

  /** The time of the first calls. They are often slow, so each later answer shortens it. */
  private long startUpNanos;

  private boolean answered;
  private long firstAnswerAt;

  /** Creates a distribution that assumes this answer time until the first answer. */
  AnswerDistribution(long assumedNanos) {
    startUpNanos = assumedNanos;
  }

  void add(long now, long since) {
    long took = now - since;
    if (!answered) {
      answered = true;
      firstAnswerAt = now;
      startUpNanos = took;
    } else if (since - firstAnswerAt < 0) {
      startUpNanos = Math.max(startUpNanos, took);
    } else {
      startUpNanos -= startUpNanos / 4;
      count(took);
    }
  }

  /** Returns −log₁₀ of the probability that an answer takes longer than this; may be infinite. */
  double phi(long waitedNanos) {
    double longer = 0;
    for (int i = 0; i < BUCKETS; i++) {
      if (counts[i] > 0) {
        longer += counts[i] / total * Math.pow(10, -tail(waitedNanos, longest[i]));
      }
    }
    return Math.max(0, Math.min(-Math.log10(longer), tail(waitedNanos, startUpNanos)));
  }

  private void count(long tookNanos) {
    int bucket =
        Math.min(Long.SIZE - Long.numberOfLeadingZeros(tookNanos / 1_000_000), BUCKETS - 1);
    counts[bucket]++;
    longest[bucket] = Math.max(longest[bucket], tookNanos);
    if (++total >= MEMORY) {
      total /= 2;
      Arrays.setAll(counts, i -> counts[i] / 2);
    }
  }

  private static double tail(long waitedNanos, long seenNanos) {
    double excess = Math.max(0, (double) waitedNanos / Math.max(1, seenNanos) - 1);
    return 2 * excess * excess;
  }
}
