package io.gossip.spring.eureka;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import java.util.Locale;

/** The meter {@code gossip.eureka.requests}. */
public final class EurekaMeters implements MeterBinder {

  private final EurekaPort port;

  /** Creates the meter of this port. */
  public EurekaMeters(EurekaPort port) {
    this.port = port;
  }

  @Override
  public void bindTo(MeterRegistry registry) {
    for (Outcome outcome : Outcome.values()) {
      FunctionCounter.builder("gossip.eureka.requests", port, each -> (double) each.count(outcome))
          .tag("outcome", outcome.name().toLowerCase(Locale.ROOT))
          .description("Requests of Eureka's clients that this member has answered or dropped")
          .register(registry);
    }
  }
}
