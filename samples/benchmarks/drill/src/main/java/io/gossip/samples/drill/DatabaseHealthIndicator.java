package io.gossip.samples.drill;

import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.stereotype.Component;

/** The health of an imaginary database, which decides the status of the instance. */
@Component
class DatabaseHealthIndicator implements HealthIndicator {
  private final Hooks hooks;

  DatabaseHealthIndicator(Hooks hooks) {
    this.hooks = hooks;
  }

  @Override
  public Health health() {
    return (hooks.isOn("database") ? Health.down() : Health.up()).build();
  }
}
