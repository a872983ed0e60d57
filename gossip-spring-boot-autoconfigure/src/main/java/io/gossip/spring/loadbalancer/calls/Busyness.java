package io.gossip.spring.loadbalancer.calls;

import java.time.Duration;

/** How quick and how busy one instance is, for {@link LeastBusy} and {@link SlowStart}. */
final class Busyness {

  /** A failure counts as an answer that took this many usual answer times of the service. */
  private static final int FAILURE_FACTOR = 20;

  /** The usual answer time of a service that has not answered yet. */
  private static final long ASSUMED_NANOS = Duration.ofMillis(50).toNanos();

  /** Shorter times count as this one: they show which instance was called last, not its load. */
  private static final double SHORTEST_NANOS = 1e6;

  private static final long NEWCOMER_NANOS = Duration.ofSeconds(10).toNanos();
  private static final int NEWCOMER_ANSWERS = 3;
  private static final long LATELY_NANOS = Duration.ofSeconds(10).toNanos();

  /** An instance that always loses gets one in this many of its calls, to show a recovery. */
  private static final int TURNS_PER_TRIAL = 20;

  /** The turns that an instance must lose after a failure until it counts as passed over. */
  private static final int TURNS_AFTER_FAILURE = 3;

  private static final long BETWEEN_TRIALS_NANOS = Duration.ofSeconds(1).toNanos();

  /** The recent answer time, in which failures count as slow answers. */
  final RecentTime time = new RecentTime(5);

  final TimeSpread spread = new TimeSpread();

  long calls;
  long failed;

  /** Whether it gets only trial calls, because it loses its turns. */
  boolean isPassedOver;

  private final RecentTime ofService;
  private long firstCallAt;
  private long lastCallAt;
  private long measured;
  private int underWay;
  private long lostTurns;
  private double credit;
  private boolean improving;
  private boolean hasJustFailed;
  private boolean isOnTrial;

  /** The value of {@link #failuresUnderWay} at {@link #failedAt}. */
  private double failures;

  private long failedAt;

  Busyness(RecentTime ofService) {
    this.ofService = ofService;
  }

  void begin(long now) {
    if (calls++ == 0) {
      firstCallAt = now;
    }
    lastCallAt = now;
    isPassedOver &= isOnTrial;
    isOnTrial = false;
    credit = 0;
    lostTurns = 0;
    underWay++;
  }

  void end(long now, long tookNanos, Call.End end) {
    underWay--;
    switch (end) {
      case ANSWERED -> {
        hasJustFailed = false;
        ofService.add((double) tookNanos);
        measure((double) tookNanos);
      }
      case REJECTED -> {} // often quick, which must not attract calls
      case FAILED, BROKEN, REFUSED -> fail(now, tookNanos);
      case CANCELLED -> {
        if (tookNanos > answerNanos(now)) { // the answer would have taken at least this long
          measure((double) tookNanos);
        }
      }
    }
  }

  void fail(long now, long tookNanos) {
    failures = failuresUnderWay(now) + 1;
    failedAt = now;
    hasJustFailed = true;
    failed++;
    measure(Math.max((double) tookNanos, FAILURE_FACTOR * usualNanos()));
    improving = false;
  }

  /** Ends a call whose time says nothing about the instance. */
  void endUnmeasured(Call.End end) {
    underWay--;
    if (end == Call.End.FAILED || end == Call.End.BROKEN || end == Call.End.REFUSED) {
      failed++;
    }
  }

  void forget() {
    underWay--;
  }

  /**
   * Notes that another instance is less busy, and returns whether to try this one all the same.
   *
   * @param closeness 1 if it lost narrowly, down to 0
   */
  boolean loseTurn(long now, double closeness) {
    lostTurns++;
    isPassedOver |= lostTurns >= (hasJustFailed ? TURNS_AFTER_FAILURE : TURNS_PER_TRIAL);
    // An idle instance that is only a little slower needs calls to warm up its code and caches.
    credit += underWay == 0 ? Math.pow(closeness, 3) : 0;
    boolean rested = calls == 0 || now - lastCallAt >= BETWEEN_TRIALS_NANOS;
    if (credit >= 1 || (improving && underWay == 0) || (rested && lostTurns >= TURNS_PER_TRIAL)) {
      improving = false;
      lostTurns = 0;
      credit = 0;
      isOnTrial = true;
      return true;
    }
    return false;
  }

  double underWay(long now) {
    return underWay + failuresUnderWay(now);
  }

  double answerNanos(long now) {
    boolean newcomer =
        failed == 0 && measured < NEWCOMER_ANSWERS && now - firstCallAt < NEWCOMER_NANOS;
    return newcomer || !time.isKnown() ? usualNanos() : Math.max(SHORTEST_NANOS, time.nanos());
  }

  boolean wasCalledLately(long now) {
    return calls > 0 && now - lastCallAt < LATELY_NANOS;
  }

  private void measure(double tookNanos) {
    measured++;
    time.add(tookNanos);
    spread.add(tookNanos);
    improving = tookNanos * LeastBusy.MARGIN < time.nanos();
  }

  /**
   * Returns how many failed calls would still be under way, had they been slow answers. Without
   * them, an instance that fails at once would look idle beside busy ones.
   */
  private double failuresUnderWay(long now) {
    return failed == 0
        ? 0
        : failures * Math.exp((failedAt - now) / (FAILURE_FACTOR * usualNanos()));
  }

  private double usualNanos() {
    return ofService.isKnown()
        ? Math.max(SHORTEST_NANOS, ofService.nanos())
        : (double) ASSUMED_NANOS;
  }
}
