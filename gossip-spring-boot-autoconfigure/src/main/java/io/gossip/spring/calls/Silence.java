package io.gossip.spring.calls;

/**
 * The calls that one instance has got since its last answer. A quarantine takes tenths of a second,
 * in which a busy caller would send dozens of calls to a process that has stopped. So an instance
 * that has just fallen silent lets its turns pass. That is no verdict, and its next answer ends it.
 */
final class Silence {

  private static final int LEAST_CALLS = 3;

  private int calls;
  private long firstCallAt;
  private long lastCallAt;

  /** The answers of the service at the first call, plus the turns that have passed since. */
  private long answersUsed;

  void callBegan(long now, long answersOfService) {
    if (calls == 0) {
      firstCallAt = now;
      answersUsed = answersOfService;
    }
    calls = Math.min(calls + 1, LEAST_CALLS);
    lastCallAt = now;
  }

  void end() {
    calls = 0;
  }

  /** Returns whether it is on. If no quarantine has followed in time, such waits are usual. */
  boolean isOn(long now, CallRules rules) {
    return calls == LEAST_CALLS
        && rules.overload()
        && now - firstCallAt < 2 * rules.minWait().toNanos();
  }

  boolean isOlderThan(Silence other) {
    return firstCallAt - other.firstCallAt < 0;
  }

  /**
   * Returns whether the instance lets this turn pass. It passes one for each good answer of a peer,
   * so a stall that all share moves no calls. It still gets ten calls a second, which end the
   * silence or lead to the quarantine.
   */
  boolean passesTurn(long now, double usualNanos, long answersOfService) {
    boolean passes =
        now - firstCallAt > usualNanos
            && now - lastCallAt < InstanceCalls.BRIEF_NANOS
            && answersUsed < answersOfService;
    answersUsed += passes ? 1 : 0;
    return passes;
  }
}
