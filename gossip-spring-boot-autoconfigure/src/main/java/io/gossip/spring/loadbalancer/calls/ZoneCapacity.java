package io.gossip.spring.loadbalancer.calls;

import org.jspecify.annotations.Nullable;

/**
 * The calls under way at which an instance of the caller's zone has been overloaded. When calls
 * return to a zone that is too small, its queues are full again before the first slow answer comes.
 * Their number shows that earlier.
 */
final class ZoneCapacity {

  private static final int UNKNOWN = Integer.MAX_VALUE;

  /** Fewer calls are no load. */
  private static final int LEAST = 2;

  private int limit = UNKNOWN;

  /** The other calls under way when the first of the last bad calls in a row began. */
  private int atFirstBadCall;

  private boolean wasLastBad;
  private @Nullable Call atLimit;

  void count(Call call, boolean isBad) {
    atFirstBadCall = isBad && !wasLastBad ? call.company : atFirstBadCall;
    wasLastBad = isBad;
  }

  /** Notes that the last bad calls have proved the zone worse than others. */
  void learn() {
    limit = atFirstBadCall < LEAST ? UNKNOWN : atFirstBadCall;
    atLimit = null;
  }

  boolean isReachedBy(Call call) {
    atLimit = call.company >= limit ? call : null;
    return atLimit != null;
  }

  /** Forgets the limit if this good call has reached it, and returns whether it has. */
  boolean isDisprovedBy(Call good) {
    if (!good.equals(atLimit)) {
      return false;
    }
    limit = UNKNOWN;
    return true;
  }
}
