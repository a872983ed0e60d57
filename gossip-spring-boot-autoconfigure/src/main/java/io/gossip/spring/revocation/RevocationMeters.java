package io.gossip.spring.revocation;

import io.gossip.revocation.RevocationList;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import java.util.function.ToDoubleFunction;
import org.jspecify.annotations.Nullable;

/** The meters {@code gossip.revocation.*}. */
public final class RevocationMeters implements MeterBinder {

  private final @Nullable RevocationMonitor monitor;

  /** Reads this monitor. An application without authority and source has none, and no meters. */
  public RevocationMeters(@Nullable RevocationMonitor monitor) {
    this.monitor = monitor;
  }

  @Override
  public void bindTo(MeterRegistry registry) {
    if (monitor == null) {
      return;
    }
    Gauge.builder("gossip.revocation.entries", monitor, all -> list(all).entries().size())
        .description("Revocations that are in force")
        .register(registry);
    Gauge.builder(
            "gossip.revocation.stale", monitor, all -> all.standing().isStale(list(all)) ? 1 : 0)
        .description("1 while the revocation list is stale")
        .register(registry);
    Gauge.builder(
            "gossip.revocation.refusing", monitor, all -> all.standing().refusal() == null ? 0 : 1)
        .description("1 while this instance refuses traffic: it is revoked, or its list is stale")
        .register(registry);
    failures(registry, monitor, "source", all -> (double) all.poller().failures().count());
    failures(registry, monitor, "file", all -> (double) all.fileFailures());
  }

  private static void failures(
      MeterRegistry registry,
      RevocationMonitor monitor,
      String part,
      ToDoubleFunction<RevocationMonitor> count) {
    FunctionCounter.builder("gossip.revocation.failures", monitor, count)
        .description("Failed calls of the revocation source, and failed uses of the file")
        .tag("part", part)
        .register(registry);
  }

  private static RevocationList list(RevocationMonitor monitor) {
    return monitor.node().revocations().list();
  }
}
