package io.gossip.spring.loadbalancer.calls;

/** The share of calls that fail in one way, over many calls and over the last few. */
final class FailureShare {

  private static final int LONG_MEMORY = 1000;
  private static final int SHORT_MEMORY = 16;

  /** A greater share would excuse a peer that fails many of its calls. */
  private static final double OUTAGE = 0.1;

  private static final double BY_CHANCE = 1e-6;

  private double calls;
  private double failures;
  private double recentCalls;
  private double recentFailures;

  /** How likely the answers since the last failure are, if an outage goes on. */
  private double chanceOfAnswers = 1;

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

  /** Forgets an outage after more answers in a row than it would allow. */
  void forgetEndedOutage(boolean hasFailed) {
    chanceOfAnswers =
        hasFailed || failures <= OUTAGE * calls ? 1 : chanceOfAnswers * (1 - failures / calls);
    if (chanceOfAnswers < BY_CHANCE) {
      calls = recentCalls;
      failures = recentFailures;
    }
  }

  /** Counts a call as failed that was counted as answered. */
  void correct() {
    chanceOfAnswers = 1;
    failures = Math.min(calls, failures + 1);
    recentFailures = Math.min(recentCalls, recentFailures + 1);
  }

  /** Returns how many of the last 8 to 16 calls have failed. */
  double recentFailures() {
    return recentFailures;
  }

  /** Returns whether several of the last calls have failed, and clearly more than usual. */
  boolean hasRisen() {
    return recentFailures >= 3 && recentShare() > 2 * failures / calls;
  }

  double recentShare() {
    return recentFailures / Math.max(1, recentCalls);
  }

  /** Returns the counts over many calls alone. */
  FailureShare withoutRecent() {
    FailureShare older = new FailureShare();
    older.calls = calls;
    older.failures = failures;
    return older;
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
   * @param assumed the share before any call; it has the weight of twenty calls
   */
  double without(FailureShare part, double assumed) {
    double usual = (failures - part.failures + 20 * assumed) / (calls - part.calls + 20);
    double recent = (recentFailures - part.recentFailures) / (recentCalls - part.recentCalls + 2);
    return Math.max(0, Math.max(usual, recent));
  }
}
