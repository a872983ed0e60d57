package io.gossip.spring.loadbalancer.calls;

/** The mean of about the last hundred answer times of an instance, and how far they lie from it. */
final class TimeSpread {

  private static final int MEMORY = 100;

  /** The means of equal instances with mixed calls seldom differ by more than this factor. */
  private static final double BY_CHANCE = 2;

  private final RecentTime mean = new RecentTime(MEMORY);
  private final RecentTime distance = new RecentTime(MEMORY);

  void add(double tookNanos) {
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
        && other.mean.nanos() < BY_CHANCE * mean.nanos();
  }

  private boolean isWide() {
    return distance.nanos() > mean.nanos();
  }
}
