package io.gossip.spring.fleet.eureka;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import java.util.Locale;

/** The meters {@code gossip.eureka.*}. */
public final class EurekaMeters implements MeterBinder {

  private final EurekaPort port;

  /** Creates the meters of this port. */
  public EurekaMeters(EurekaPort port) {
    this.port = port;
  }

  @Override
  public void bindTo(MeterRegistry registry) {
    Gauge.builder("gossip.eureka.registrations", port, EurekaPort::registrations)
        .description("Instances that have registered from outside, at any member")
        .register(registry);
    for (Outcome outcome : Outcome.values()) {
      FunctionCounter.builder("gossip.eureka.requests", port, each -> (double) each.count(outcome))
          .tag("outcome", outcome.name().toLowerCase(Locale.ROOT))
          .description("Requests of Eureka's clients that this member has answered or dropped")
          .register(registry);
    }
  }
}
