package io.gossip.spring.loadbalancer.calls;

import java.time.Duration;

/**
 * How the results of calls are used.
 *
 * @param feedback whether instances go into quarantine at all
 * @param errors whether errors and timeouts lead to a quarantine
 * @param overload whether an overloaded instance loses turns
 * @param quarantine the length of the first quarantine
 * @param minWait how long a call may always wait; zero if waiting calls are not judged
 * @param phiThreshold the evidence at which waiting calls lead to a quarantine
 * @param slowStart how long an instance is new; zero if new instances get their full share
 */
public record CallRules(
    boolean feedback,
    boolean errors,
    boolean overload,
    Duration quarantine,
    Duration minWait,
    double phiThreshold,
    Duration slowStart) {

  /** The greatest value of φ. */
  public static final int MAX_PHI = 100;

  /** Switches off all judgements if there is no feedback. */
  public CallRules {
    errors &= feedback;
    overload &= feedback;
    minWait = feedback ? minWait : Duration.ZERO;
  }

  boolean judgesWaiting() {
    return !minWait.isZero();
  }

  /** Returns the most that one call adds to φ, so that one call alone proves nothing. */
  double phiOfOneCall() {
    return phiThreshold / 2;
  }
}
