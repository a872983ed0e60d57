package io.gossip.swim.view;

/**
 * The local health of this node: how much it doubts its own judgement (Lifeguard's local health
 * multiplier, §III-A). 0 is healthy.
 *
 * <p>If a node is slow to handle its own input, all other members seem silent to it. So signs that
 * it has a problem itself make it wait longer before it accuses others.
 */
public final class LocalHealth {
  private final int max;
  private int score;

  public LocalHealth(int max) {
    if (max < 0) {
      throw new IllegalArgumentException("max must not be negative, but was " + max);
    }
    this.max = max;
  }

  public int score() {
    return score;
  }

  /**
   * Returns whether the score is in the upper half, so that this node probably has a problem
   * itself.
   */
  public boolean isPoor() {
    return score > max / 2;
  }

  /** Raises the score, or lowers it if the delta is negative, within 0 to the maximum. */
  public void add(int delta) {
    score = (int) Math.max(0, Math.min(max, (long) score + delta));
  }

  /** Returns a probe interval or timeout adapted to this node's health: nanos · (score + 1). */
  public long scale(long nanos) {
    return Math.multiplyExact(nanos, score + 1);
  }
}
