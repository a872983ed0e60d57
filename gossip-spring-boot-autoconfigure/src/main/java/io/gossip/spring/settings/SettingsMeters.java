package io.gossip.spring.settings;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Supplier;

/** The meters {@code gossip.settings.*}. */
public final class SettingsMeters implements MeterBinder {

  private final SettingsService service;

  /** Creates the binder. It registers nothing until settings are used. */
  public SettingsMeters(SettingsService service) {
    this.service = service;
  }

  @Override
  public void bindTo(MeterRegistry registry) {
    service.firstUse().then(() -> register(registry));
  }

  private void register(MeterRegistry registry) {
    keys(registry, "held", () -> service.table.values().size());
    keys(registry, "accepted", () -> service.binding().source.accepted().size());
    keys(registry, "refused", () -> service.binding().accepted.refusals.reasons().size());
    writes(registry, "accepted", service.writer().accepted);
    writes(registry, "refused", service.writer().refused);
    writes(registry, "lost", service.lostWrites);
    FunctionCounter.builder(
            "gossip.settings.failures", service.binding().failures, LongAdder::doubleValue)
        .description(
            "Callbacks, listeners and refreshes that failed after a change of the settings")
        .register(registry);
    FileKeeper keeper = service.keeper;
    if (keeper != null) {
      Gauge.builder("gossip.settings.file.problems", () -> keeper.file.problems().size())
          .description("Present problems of the settings file")
          .register(registry);
    }
  }

  private static void keys(MeterRegistry registry, String state, Supplier<Number> count) {
    Gauge.builder("gossip.settings.keys", count)
        .description("Settings that this member has")
        .tag("state", state)
        .register(registry);
  }

  private static void writes(MeterRegistry registry, String outcome, LongAdder count) {
    FunctionCounter.builder("gossip.settings.writes", count, LongAdder::doubleValue)
        .description("Changes of settings by this member")
        .tag("outcome", outcome)
        .register(registry);
  }
}
