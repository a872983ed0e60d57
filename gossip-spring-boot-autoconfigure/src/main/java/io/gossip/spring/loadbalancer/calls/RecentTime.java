package io.gossip.spring.loadbalancer.calls;

/** A moving average of times, in which the newest have the greatest weight. */
final class RecentTime {

  private final int memory;
  private int count;
  private double nanos;

  /** Creates an average in which a new time has a weight of at least one in {@code memory}. */
  RecentTime(int memory) {
    this.memory = memory;
  }

  void add(double tookNanos) {
    // The second time replaces the first, which includes connecting and the loading of classes.
    nanos += (tookNanos - nanos) / Math.max(1, count);
    count = Math.min(count + 1, memory);
  }

  void clear() {
    count = 0;
    nanos = 0;
  }

  boolean isKnown() {
    return count > 0;
  }

  double nanos() {
    return nanos;
  }
}
