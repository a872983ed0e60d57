package io.gossip.spring.service;

import io.gossip.swim.SwimReport.Phase;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import org.jspecify.annotations.Nullable;

/**
 * Tells whether this node has just come back from an isolation. That ends with the first member
 * that it hears, while the others still count as dead. Thread-safe.
 */
public final class Reconnection {
  /** The time within which the other members and their registrations return. */
  private static final Duration LASTS = Duration.ofSeconds(10);

  private final InstantSource clock;
  private boolean wasIsolated;
  private @Nullable Instant backAt;

  public Reconnection(InstantSource clock) {
    this.clock = clock;
  }

  /** Takes the phase of the node. It has to be called after each event. */
  public synchronized void follow(Phase phase) {
    if (phase == Phase.ISOLATED) {
      wasIsolated = true;
    } else if (phase == Phase.JOINED && wasIsolated) {
      wasIsolated = false;
      backAt = clock.instant();
    }
  }

  /** Takes the present phase too, because its event may still be on its way. */
  public synchronized boolean isUnderWay(Phase phase) {
    follow(phase);
    return backAt != null && Duration.between(backAt, clock.instant()).abs().compareTo(LASTS) < 0;
  }
}
