package io.gossip.sim;

import io.gossip.membership.MemberStatus;
import java.time.Duration;

/** A world in which a machine loses its power when only one member has heard of its leave. */
final class CutShortLeave {
  static final int SEEDS = 5;

  private static final int MEMBERS = 24;

  /** In 300 worlds, rumors took 0.5 to 0.9 s, and repairs alone 1.7 to 5.5 s. */
  private static final Duration LONGEST = Duration.ofMillis(1_500);

  private CutShortLeave() {}

  /** Throws a {@link Violation} unless that member tells the others in time. */
  static void play(long seed) {
    Simulation sim = new Simulation(seed).nodes(MEMBERS).run(Duration.ofSeconds(15));
    SimNode leaver = sim.node(MEMBERS - 1);
    SimNode witness = sim.node(7);
    for (SimNode other : sim.running()) {
      if (other != leaver && other != witness) {
        sim.paths().cut(leaver.address(), other.address());
      }
    }
    leaver.leave();
    sim.runUntil(
        "one member hears of the leave",
        () -> witness.status(leaver) == MemberStatus.LEFT,
        Duration.ofSeconds(5));
    sim.silence(leaver);
    sim.runUntil(
        "L2: a leave that one member has heard is in all views",
        () -> sim.running().stream().allMatch(node -> node.status(leaver) == MemberStatus.LEFT),
        LONGEST);
  }
}
