package io.gossip.spring.loadbalancer.calls;

import java.time.Duration;
import java.util.Collection;

/**
 * The share of its turns that one instance takes while it is new. It is the greater of its speed
 * relative to older instances, and of the part of the slow start that has passed. So a warm
 * instance has its full share at once, and each instance has it in the end.
 */
final class SlowStart {

  /** Instances that appear within this time have come together. */
  private static final long TOGETHER_NANOS = Duration.ofSeconds(1).toNanos();

  /** An instance is slower only beyond twice the time of its peers, plus this. */
  private static final double TOLERANCE_NANOS = 20e6;

  /** When the instance appeared. */
  long since;

  /** The answer time of older instances, as last compared; NaN if it is not new beside any. */
  private double peersNanos = Double.NaN;

  private double credit;

  SlowStart(long now) {
    since = now;
  }

  boolean isNew() {
    return !Double.isNaN(peersNanos);
  }

  /** Compares each of these instances with those that came first. */
  static void compare(long now, Duration length, Collection<InstanceCalls> instances) {
    long greatestAge = 0;
    for (InstanceCalls each : instances) {
      greatestAge = Math.max(greatestAge, now - each.slowStart.since);
    }
    long youngBelow = Math.min(length.toNanos(), greatestAge - TOGETHER_NANOS);
    double sum = 0;
    int old = 0;
    for (InstanceCalls each : instances) {
      if (now - each.slowStart.since >= youngBelow && each.busyness.time.isKnown()) {
        sum += each.busyness.time.nanos();
        old++;
      }
    }
    for (InstanceCalls each : instances) {
      boolean isYoung = now - each.slowStart.since < youngBelow;
      each.slowStart.peersNanos = isYoung && old > 0 ? sum / old : Double.NaN;
    }
  }

  /**
   * Returns whether the instance takes this turn.
   *
   * @param ownNanos its recent answer time, or the wait of its oldest call if that is longer
   */
  boolean takesTurn(long now, Duration length, double ownNanos) {
    double speed = (2 * peersNanos + TOLERANCE_NANOS) / Math.max(1, ownNanos);
    credit += Math.min(1, Math.max(speed, (double) (now - since) / (double) length.toNanos()));
    if (credit < 1) {
      return false;
    }
    credit--;
    return true;
  }
}
