package io.gossip.sim.tool;

import io.gossip.sim.Link;
import io.gossip.sim.Simulation;
import io.gossip.sim.Topology;
import io.gossip.sim.Violation;
import io.gossip.sim.tool.Expectation.Outcome;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** One run of a scenario with one seed. */
final class Run {
  private static final Duration JOIN_LIMIT = Duration.ofMinutes(5);
  private static final int FULLY_CHECKED = 50;
  private static final Duration CHECK_INTERVAL = Duration.ofMillis(100);

  private final Scenario scenario;
  private final long seed;
  private final Simulation sim;
  private final World world;
  private @Nullable String violation;

  Run(Scenario scenario, long seed) {
    this.scenario = scenario;
    this.seed = seed;
    sim = new Simulation(seed).config(defaults -> scenario.config().toBuilder().trailLength(0));
    sim.seeds(scenario.seedNodes()).topology(topology(scenario)).initialState(scenario.state());
    SeedAddresses.announce(scenario, sim);
    // Events are counted when they occur, and traffic is measured; in big worlds only some nodes
    // are checked fully.
    sim.keepEvents(false).watchFullyOneIn(Math.max(1, scenario.nodes() / FULLY_CHECKED));
    sim.guarantees().bytesPerSecond(Integer.MAX_VALUE);
    Link everywhere = scenario.links().get(everywhere());
    if (everywhere != null) {
      sim.links(everywhere);
    }
    world = new World(scenario, sim);
  }

  private static Scenario.Ways everywhere() {
    return new Scenario.Ways(Scenario.Ways.Kind.EVERYWHERE, "", "");
  }

  private static Topology topology(Scenario scenario) {
    Topology topology = new Topology();
    for (Scenario.Region region : scenario.regions()) {
      if (region.name().isEmpty()) {
        topology.zone("", region.nodes());
      } else {
        topology.region(region.name(), region.zones(), region.nodes());
      }
    }
    scenario
        .links()
        .forEach((ways, link) -> {
          switch (ways.kind()) {
            case SAME_ZONE -> topology.sameZone(link);
            case SAME_REGION -> topology.sameRegion(link);
            case BETWEEN_REGIONS -> topology.betweenRegions(link);
            case BETWEEN_TWO -> topology.betweenRegions(ways.one(), ways.other(), link);
            case EVERYWHERE -> {} // set in the constructor
          }
        });
    return topology;
  }

  /** Plays the scenario to the end, or to the first violation. */
  Run play() {
    try {
      start();
      world.begin();
      world.scenario().timetable().forEach(this::plan);
      for (long i = 1; i <= scenario.duration().dividedBy(CHECK_INTERVAL); i++) {
        sim.run(CHECK_INTERVAL);
        world.look();
        if (i % 10 == 0) {
          world.second();
        }
      }
    } catch (Violation e) {
      violation = e.getMessage();
    }
    return this;
  }

  private void start() {
    switch (scenario.start().mode()) {
      case ASSEMBLED -> {
        sim.assembled(scenario.nodes());
        world.addNewNodes();
        sim.run(scenario.warmup());
      }
      case JOINED -> {
        sim.nodes(scenario.nodes());
        world.addNewNodes();
        sim.runUntilConverged(JOIN_LIMIT);
        sim.run(scenario.warmup());
      }
      case COLD -> {
        for (int i = 0; i < scenario.nodes(); i++) {
          Duration wait = scenario.start().over().multipliedBy(i).dividedBy(scenario.nodes());
          sim.after(
              wait,
              () -> {
                sim.add();
                world.addNewNodes();
                world.moment("start");
              });
        }
      }
    }
  }

  private void plan(ScheduledAction planned) {
    sim.after(planned.first(), () -> perform(planned));
  }

  private void perform(ScheduledAction planned) {
    Duration until = planned.until() == null ? scenario.duration() : planned.until();
    if (world.time().compareTo(until) > 0) {
      return;
    }
    planned.action().strike(world);
    if (planned.every() != null) {
      sim.after(planned.every(), () -> perform(planned));
    }
  }

  // Results

  long seed() {
    return seed;
  }

  World world() {
    return world;
  }

  /** Returns the message of the violation; {@code null} if there was none. */
  @Nullable String violation() {
    return violation;
  }

  /** Returns the series to draw. */
  List<Series> series() {
    List<Series> series = new ArrayList<>();
    series.add(world.traffic().series());
    series.add(world.divergence().series());
    series.add(world.deaths().series());
    Spread.Mark worst = world.spread().worst(world.nodeSlots());
    if (worst != null) {
      series.add(worst.curve(world.nodeSlots()));
    }
    return series;
  }

  /** Returns the results of all expectations. */
  List<Outcome> outcomes() {
    List<Outcome> outcomes = new ArrayList<>();
    for (Expectation expectation : scenario.expectations()) {
      outcomes.add(expectation.check(world));
    }
    return outcomes;
  }

  /** Returns whether all expectations were met without a violation. */
  boolean succeeded() {
    return violation == null && outcomes().stream().allMatch(Outcome::met);
  }
}
