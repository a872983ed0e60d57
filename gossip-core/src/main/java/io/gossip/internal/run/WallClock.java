package io.gossip.internal.run;

import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Notices that the machine's clock was set while the node runs. A board without a battery, for
 * example, starts in 1970, and gets the right time some seconds later.
 */
final class WallClock {

  /** Smaller changes are normal corrections of a clock, and do not matter. */
  private static final long STEP_MILLIS = TimeUnit.MINUTES.toMillis(1);

  private final LongSupplier millis;
  private long origin;

  /**
   * Begins to observe the clock.
   *
   * @param millis the clock, in milliseconds since 1970
   * @param now nanoseconds of a clock that is never set
   */
  WallClock(LongSupplier millis, long now) {
    this.millis = millis;
    this.origin = origin(now);
  }

  /** Returns the current time of the machine's clock. */
  long millis() {
    return millis.getAsLong();
  }

  /** Returns whether the clock has been set since the last call. */
  boolean wasSet(long now) {
    long found = origin(now);
    boolean set = Math.abs(found - origin) > STEP_MILLIS;
    origin = found;
    return set;
  }

  private long origin(long now) {
    return millis.getAsLong() - TimeUnit.NANOSECONDS.toMillis(now);
  }
}
