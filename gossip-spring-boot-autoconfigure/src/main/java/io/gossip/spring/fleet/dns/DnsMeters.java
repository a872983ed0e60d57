package io.gossip.spring.fleet.dns;

import io.gossip.spring.fleet.dns.QueryCounts.Outcome;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import java.util.Locale;

/** The meter {@code gossip.dns.queries}. */
public final class DnsMeters implements MeterBinder {

  private final QueryCounts counts;

  /** Creates the meter of this server. */
  public DnsMeters(DnsServer server) {
    this.counts = server.counts();
  }

  @Override
  public void bindTo(MeterRegistry registry) {
    for (Outcome outcome : Outcome.values()) {
      FunctionCounter.builder("gossip.dns.queries", counts, all -> (double) all.get(outcome))
          .tag("outcome", outcome.name().toLowerCase(Locale.ROOT))
          .description("Queries that the DNS server has answered or dropped")
          .register(registry);
    }
  }
}
