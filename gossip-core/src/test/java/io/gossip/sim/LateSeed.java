package io.gossip.sim;

import java.time.Duration;
import java.util.List;

/** A world in which a seed starts long after a cluster that is larger than those of the swarm. */
final class LateSeed {

  static final int SEEDS = 12;

  private static final int MEMBERS = 64;

  /**
   * Four members ask in 30 s on average, so none asks for this long in one of ten million worlds.
   */
  private static final Duration LONGEST = Duration.ofMinutes(2);

  private LateSeed() {}

  /** Throws a {@link Violation} unless the cluster finds the seed in time. */
  static void play(long seed) {
    Simulation sim = new Simulation(seed).seeds(2);
    for (int i = 1; i <= MEMBERS; i++) {
      sim.start(sim.spec(i));
    }
    sim.run(Duration.ofMinutes(1));
    sim.start(sim.spec(0).withSeeds(List.of()));
    sim.runUntil("a late seed is found", sim::converged, LONGEST);
  }
}
