package io.gossip.spring.actuate;

import io.gossip.NodeReport;
import io.gossip.swim.SwimReport;
import io.gossip.swim.SwimReport.Convergence;
import io.gossip.swim.SwimReport.SeedReport;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.function.ToDoubleFunction;
import org.jspecify.annotations.Nullable;

/**
 * Gauges for values that only the report of the node has: one row for each. All of them together
 * need at most one report a second, however often they are read. While there is no report they show
 * {@link Double#NaN}.
 */
final class ReportMeters {

  private record Row(
      String name,
      Tags tags,
      @Nullable String unit,
      String description,
      ToDoubleFunction<SwimReport> value) {}

  private static final String SEEDS = "Seeds, by whether the last attempt was answered";
  private static final String LAG =
      "Time from a change of this node's state until this share of the sampled members have it";
  private static final String HOPS = "Members that passed an update on before it reached this node";

  private static final List<Row> ROWS =
      List.of(
          row(
              "gossip.local.health",
              "Local health score (Lifeguard); 0 is healthy",
              SwimReport::localHealth),
          row("gossip.broadcasts.pending", "Rumors waiting to be sent", SwimReport::rumors),
          row(
              "gossip.watch.links",
              "Members that this node watches over watch links",
              SwimReport::watched),
          row(
              "gossip.watch.links.wanted",
              "Members that this node should watch over watch links",
              SwimReport::toWatch),
          row(
              "gossip.zones.unreachable",
              "Zones and regions that this node cannot reach",
              swim -> swim.unreachableZones().size()),
          row(
              "gossip.paths.narrow",
              "Members that receive small datagrams but no large ones",
              SwimReport::narrowPaths),
          row("gossip.seeds", SEEDS, swim -> seeds(swim, true), "state", "reachable"),
          row("gossip.seeds", SEEDS, swim -> seeds(swim, false), "state", "unreachable"),
          row("gossip.seeds", SEEDS, swim -> seeds(swim, null), "state", "untried"),
          row(
              "gossip.view.agreement",
              "Share of the recently heard members that have the same view; 1 when none was heard",
              swim -> share(swim.convergence().agreeing(), swim.convergence().heard(), 1)),
          convergence(
              "gossip.convergence.holding",
              "Share of the members sampled since the last change of this node's state that have it",
              c -> share(c.holding(), c.sampled(), Double.NaN)),
          convergence(
              "gossip.convergence.sampled",
              "Members sampled since the last change of this node's state",
              Convergence::sampled),
          lag("0.5", Convergence::lag50),
          lag("0.99", Convergence::lag99),
          convergence(
              "gossip.convergence.residue",
              "Share of the members that gossip did not reach, so that repair must",
              Convergence::residue),
          convergence(
              "gossip.convergence.rounds",
              "Gossip rounds in which this node sends a change, on average",
              Convergence::rounds),
          convergence("gossip.convergence.hops", HOPS, Convergence::hops, "stat", "mean"),
          convergence(
              "gossip.convergence.hops",
              HOPS,
              c -> Double.isNaN(c.hops()) ? Double.NaN : c.mostHops(),
              "stat",
              "max"));

  private ReportMeters() {}

  private static Row row(
      String name, String description, ToDoubleFunction<SwimReport> value, String... tags) {
    return new Row(name, Tags.of(tags), null, description, value);
  }

  private static Row convergence(
      String name, String description, ToDoubleFunction<Convergence> value, String... tags) {
    return row(name, description, swim -> value.applyAsDouble(swim.convergence()), tags);
  }

  private static Row lag(String quantile, Lag lag) {
    return new Row(
        "gossip.convergence.lag",
        Tags.of("quantile", quantile),
        "seconds",
        LAG,
        swim -> seconds(lag.of(swim.convergence())));
  }

  /** Selects one of the two measured lags. */
  private interface Lag {
    @Nullable Duration of(Convergence convergence);
  }

  static void bind(Reports reports, MeterRegistry registry) {
    for (Row row : ROWS) {
      Gauge.builder(row.name, reports, r -> read(r, row.value))
          .description(row.description)
          .tags(row.tags)
          .baseUnit(row.unit)
          .register(registry);
    }
  }

  private static double read(Reports reports, ToDoubleFunction<SwimReport> value) {
    NodeReport report = reports.recent();
    return report == null ? Double.NaN : value.applyAsDouble(report.swim());
  }

  private static double seeds(SwimReport swim, @Nullable Boolean reachable) {
    int count = 0;
    for (SeedReport seed : swim.seeds()) {
      count += Objects.equals(seed.reachable(), reachable) ? 1 : 0;
    }
    return count;
  }

  private static double share(int part, int whole, double none) {
    return whole == 0 ? none : (double) part / whole;
  }

  private static double seconds(@Nullable Duration duration) {
    return duration == null ? Double.NaN : duration.toNanos() / 1e9;
  }
}
