package io.gossip.spring.revocation;

import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;

/** Shows the state of the revocation list; OUT_OF_SERVICE while this instance must not serve. */
public class RevocationHealthIndicator implements HealthIndicator {

  private final RevocationMonitor monitor;

  /** Reads this monitor. */
  public RevocationHealthIndicator(RevocationMonitor monitor) {
    this.monitor = monitor;
  }

  @Override
  public Health health() {
    RevocationsDescriptor now = monitor.describe();
    Health.Builder health =
        now.refusing() == null
            ? Health.up()
            : Health.outOfService().withDetail("reason", now.refusing());
    health.withDetail("revocations", now.revocations().size()).withDetail("stale", now.stale());
    if (now.confirmedAt() != null) {
      health.withDetail("confirmedAt", now.confirmedAt());
    }
    if (!now.problems().isEmpty()) {
      health.withDetail("problems", now.problems());
    }
    return health.build();
  }
}
