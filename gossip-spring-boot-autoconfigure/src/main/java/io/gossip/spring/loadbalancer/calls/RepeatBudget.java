package io.gossip.spring.loadbalancer.calls;

/**
 * Limits the calls to one service that are repeated: a fifth of all calls, and ten a second for a
 * caller with few. What is not used is saved, up to a limit.
 */
final class RepeatBudget {

  private static final int FIRST = 100;

  private static final int MOST = 1000;
  private static final double PER_CALL = 0.2;
  private static final double PER_NANO = 10 / 1e9;

  long spent;

  private double balance = FIRST;
  private long asOf;

  RepeatBudget(long now) {
    asOf = now;
  }

  void callBegan() {
    balance = Math.min(MOST, balance + PER_CALL);
  }

  /** Returns whether a repeat is allowed, and counts it. The repeat earns nothing as a call. */
  boolean spend(long now) {
    balance = Math.min(MOST, balance + (double) Math.max(0, now - asOf) * PER_NANO);
    asOf = now;
    if (balance < 1) {
      return false;
    }
    spent++;
    balance -= 1 + PER_CALL;
    return true;
  }
}
