package io.gossip.spring.actuate;

import io.gossip.spring.event.DispatchTimes;
import io.gossip.spring.event.GossipEventPublisher;
import io.micrometer.core.instrument.FunctionTimer;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import java.util.concurrent.TimeUnit;

/** The timer {@code gossip.events.dispatch}. */
public record DispatchMeters(GossipEventPublisher publisher) implements MeterBinder {

  @Override
  public void bindTo(MeterRegistry registry) {
    register(registry, publisher.successes(), "success");
    register(registry, publisher.failures(), "failure");
  }

  private static void register(MeterRegistry registry, DispatchTimes times, String outcome) {
    FunctionTimer.builder(
            "gossip.events.dispatch",
            times,
            DispatchTimes::count,
            DispatchTimes::nanos,
            TimeUnit.NANOSECONDS)
        .description("Time that the application's listeners need for an event")
        .tag("outcome", outcome)
        .register(registry);
  }
}
