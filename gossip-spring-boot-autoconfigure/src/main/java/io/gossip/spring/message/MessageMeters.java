package io.gossip.spring.message;

import io.gossip.spring.actuate.MessageCounts;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.TimeGauge;
import io.micrometer.core.instrument.binder.MeterBinder;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;

/** Meters for the messages of applications; {@code gossip.messages} has those of the protocol. */
public final class MessageMeters implements MeterBinder {

  private final Supplier<MessageCounts> counts;

  /** Reads these counts. */
  public MessageMeters(Supplier<MessageCounts> counts) {
    this.counts = counts;
  }

  @Override
  public void bindTo(MeterRegistry registry) {
    count(registry, "published", MessageCounts::published);
    count(registry, "delivered", MessageCounts::delivered);
    count(registry, "missed", MessageCounts::missed);
    count(registry, "refused", MessageCounts::refused);
    count(registry, "unknown", MessageCounts::unknown);
    count(registry, "unreadable", MessageCounts::unreadable);
    count(registry, "listener-failed", MessageCounts::listenerFailed);
    TimeGauge.builder(
            "gossip.cluster.messages.lag",
            counts,
            TimeUnit.MILLISECONDS,
            all -> (double) all.get().lagMillis())
        .description("Longest time that a recent message has waited at members")
        .register(registry);
  }

  private void count(MeterRegistry registry, String event, ToLongFunction<MessageCounts> value) {
    FunctionCounter.builder(
            "gossip.cluster.messages", counts, all -> (double) value.applyAsLong(all.get()))
        .description("Messages between applications, by what happened to them")
        .tag("event", event)
        .register(registry);
  }
}
