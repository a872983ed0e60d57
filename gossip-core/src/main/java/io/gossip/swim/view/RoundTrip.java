package io.gossip.swim.view;

/** The round-trip time of one member's answers: SRTT and RTTVAR of RFC 6298. */
public class RoundTrip {
  /**
   * Longer than any timeout. Such a value comes from a wrong clock, not from the answer to one
   * probe.
   */
  private static final long IMPLAUSIBLE = 10_000_000_000L;

  /** The value for a member that has never answered. It gets no measurements. */
  static final RoundTrip UNKNOWN = new RoundTrip();

  private long smoothed = -1;
  private long variation;

  /** Adds one measurement. Negative values and values above 10 s are ignored. */
  void sample(long nanos) {
    if (nanos < 0 || nanos > IMPLAUSIBLE) {
      return;
    }
    if (smoothed < 0) { // RFC 6298, 2.2
      smoothed = nanos;
      variation = nanos / 2;
    } else { // 2.3, with its alpha = 1/8 and beta = 1/4
      variation += (Math.abs(smoothed - nanos) - variation) / 4;
      smoothed += (nanos - smoothed) / 8;
    }
  }

  /**
   * Returns how long to wait for an answer: SRTT + 4 · RTTVAR, at least the floor and at most the
   * ceiling. Without any measurement, this is the ceiling.
   */
  long timeout(long floor, long ceiling) {
    if (smoothed < 0) {
      return ceiling;
    }
    return Math.min(ceiling, Math.max(floor, smoothed + 4 * variation));
  }

  boolean isMeasured() {
    return smoothed >= 0;
  }

  /** SRTT; -1 if there is no measurement. */
  public long smoothedNanos() {
    return smoothed;
  }
}
