package io.gossip.spring.calls;

/** The share of calls that fail in one way, over many calls and over the last few. */
final class FailureShare {

  private static final int LONG_MEMORY = 1000;
  private static final int SHORT_MEMORY = 16;

  private double calls;
  private double failures;
  private double recentCalls;
  private double recentFailures;

  void count(boolean hasFailed) {
    failures += hasFailed ? 1 : 0;
    recentFailures += hasFailed ? 1 : 0;
    if (++calls >= LONG_MEMORY) {
      calls /= 2;
      failures /= 2;
    }
    if (++recentCalls >= SHORT_MEMORY) {
      recentCalls /= 2;
      recentFailures /= 2;
    }
  }

  /** Counts a call as failed that was counted as answered. */
  void correct() {
    failures = Math.min(calls, failures + 1);
    recentFailures = Math.min(recentCalls, recentFailures + 1);
  }

  /** Returns how many of the last 8 to 16 calls have failed. */
  double recentFailures() {
    return recentFailures;
  }

  double recentShare() {
    return recentFailures / Math.max(1, recentCalls);
  }

  /** Adds the counts of another instance. */
  void add(FailureShare other) {
    calls += other.calls;
    failures += other.failures;
    recentCalls += other.recentCalls;
    recentFailures += other.recentFailures;
  }

  /**
   * Returns the greater of the two shares, without the counts of one instance that was added.
   *
   * @param assumed the share before any call; it has the weight of ten calls
   */
  double without(FailureShare part, double assumed) {
    double usual = (failures - part.failures + 10 * assumed) / (calls - part.calls + 10);
    double recent = (recentFailures - part.recentFailures) / (recentCalls - part.recentCalls + 2);
    return Math.max(0, Math.max(usual, recent));
  }
}
