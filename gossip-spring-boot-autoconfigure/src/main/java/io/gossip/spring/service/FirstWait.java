package io.gossip.spring.service;

import java.time.Duration;
import java.time.InstantSource;

/**
 * How long a new node waits for running members before it answers programs that are no members.
 *
 * @param clock measures that time
 */
public record FirstWait(Duration longest, InstantSource clock) {

  /** Returns the wait of a minute, within which running members find a new one. */
  public static FirstWait usual(InstantSource clock) {
    return new FirstWait(Duration.ofMinutes(1), clock);
  }

  /** Returns a shorter step of the wait. */
  Duration atMost(Duration step) {
    return step.compareTo(longest) < 0 ? step : longest;
  }
}
