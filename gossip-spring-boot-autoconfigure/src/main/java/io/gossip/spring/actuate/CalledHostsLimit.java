package io.gossip.spring.actuate;

import io.micrometer.core.instrument.config.MeterFilter;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import org.springframework.boot.micrometer.metrics.autoconfigure.MeterRegistryCustomizer;

/**
 * Actuator keeps meters for each host that is called. That would fill the heap of a crawler that
 * has Actuator only through the starter. A registry that exports its meters is left alone.
 */
public final class CalledHostsLimit implements MeterRegistryCustomizer<SimpleMeterRegistry> {

  private static final int MOST_HOSTS = 1_000;

  @Override
  public void customize(SimpleMeterRegistry registry) {
    registry
        .config()
        .meterFilter(
            MeterFilter.maximumAllowableTags(
                "http.client.requests", "client.name", MOST_HOSTS, MeterFilter.deny()));
  }
}
