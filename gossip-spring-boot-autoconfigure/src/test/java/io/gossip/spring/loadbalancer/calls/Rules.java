package io.gossip.spring.loadbalancer.calls;

import java.time.Duration;

/** Rules for tests. */
public final class Rules {

  /** Those of an application without properties. */
  public static final CallRules DEFAULT = of(true, true, Duration.ofMillis(300), 8);

  private Rules() {}

  /** Returns the default rules, apart from these. */
  public static CallRules of(
      boolean errors, boolean overload, Duration minWait, double phiThreshold) {
    return new CallRules(
        true,
        errors,
        overload,
        Duration.ofSeconds(2),
        minWait,
        phiThreshold,
        Duration.ofMinutes(1));
  }

  /** Returns rules by which calls are only measured. */
  public static CallRules withoutFeedback(Duration slowStart) {
    return new CallRules(
        false, true, true, Duration.ofSeconds(2), Duration.ofMillis(300), 8, slowStart);
  }
}
