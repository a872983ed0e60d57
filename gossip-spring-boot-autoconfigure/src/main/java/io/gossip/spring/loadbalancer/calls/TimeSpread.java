package io.gossip.spring.loadbalancer.calls;

/** The mean of about the last hundred answer times of an instance, and how far they lie from it. */
final class TimeSpread {

  private static final int MEMORY = 100;

  /** The means of equal instances with mixed calls seldom differ by more than this factor. */
  private static final double BY_CHANCE = 2;

  /** In a mix, fewer than half of the calls are long, so this many in a row are no chance. */
  private static final int LAST = 10;

  private final RecentTime mean = new RecentTime(MEMORY);
  private final RecentTime distance = new RecentTime(MEMORY);
  private final double[] lastNanos = new double[LAST];
  private int next;

  void add(double tookNanos) {
    lastNanos[next] = tookNanos;
    next = (next + 1) % LAST;
    mean.add(tookNanos);
    distance.add(Math.abs(tookNanos - mean.nanos()));
  }

  /**
   * Returns whether both instances have about the same mix of quick and long calls. Their last few
   * times then only show which kinds of calls they have happened to get.
   */
  boolean hasSameMixAs(TimeSpread other) {
    return isWide()
        && other.isWide()
        && mean.nanos() < BY_CHANCE * other.mean.nanos()
        && other.mean.nanos() < BY_CHANCE * mean.nanos()
        && !isAlwaysSlowerThan(other)
        && !other.isAlwaysSlowerThan(this);
  }

  /** A cold start or a pause looks like a mix for hundreds of calls, and would hide this. */
  private boolean isAlwaysSlowerThan(TimeSpread other) {
    double quickest = Double.POSITIVE_INFINITY;
    double meanOfOther = 0;
    for (int i = 0; i < LAST; i++) {
      quickest = Math.min(quickest, lastNanos[i]);
      meanOfOther += other.lastNanos[i] / LAST;
    }
    return quickest > BY_CHANCE * meanOfOther;
  }

  private boolean isWide() {
    return distance.nanos() > mean.nanos();
  }
}
