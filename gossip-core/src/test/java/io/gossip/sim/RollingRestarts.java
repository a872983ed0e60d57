package io.gossip.sim;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;

import io.gossip.swim.SwimReport.Phase;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.random.RandomGenerator;

/**
 * A small cluster without files whose members stop and start in any order, with any of them as
 * seeds. T4: members that leave pass the settings to a process that runs at an address that they
 * know. If there is none, they report that the settings end with them.
 */
public final class RollingRestarts {
  private static final int STEPS = 12;

  private final int seeds;
  private final Simulation sim;
  private final RandomGenerator random;
  private final Map<String, String> written = new TreeMap<>();

  private RollingRestarts(long seed) {
    random = new SplittableRandom(seed);
    sim = new Simulation(seed);
    int members = 2 + random.nextInt(3);
    seeds = 1 + random.nextInt(members);
    sim.seeds(seeds);
    sim.start(seeds == 1 && random.nextBoolean() ? sim.spec(0).withSeeds(List.of()) : sim.spec(0));
    for (int i = 1; i < members; i++) {
      sim.add();
    }
    sim.runUntilConverged(ofSeconds(30));
  }

  /** Plays the restarts of a seed. */
  public static void play(long seed) {
    new RollingRestarts(seed).play();
  }

  private void play() {
    for (int i = random.nextInt(20); i >= 0; i--) {
      written.put("key" + i, "v".repeat(random.nextInt(400)));
    }
    written.forEach(sim.node(0).settings()::write);
    sim.run(ofSeconds(1));
    for (int step = 0; step < STEPS && isHeld(); step++) {
      SimNode node = sim.node(random.nextInt(sim.nodes().size()));
      if (!node.isRunning()) {
        sim.restart(node).settings().fetch();
      } else if (sim.running().size() > 1) {
        leave(
            random.nextInt(3) == 0
                ? sim.running().stream().filter(other -> other != node).toList()
                : List.of(node));
      }
      sim.run(ofMillis(1 + random.nextInt(random.nextBoolean() ? 300 : 10_000)));
    }
    if (isHeld()) {
      leave(List.copyOf(sim.running()));
    }
  }

  private void leave(List<SimNode> nodes) {
    List<SimNode> holders = nodes.stream().filter(this::holdsAll).toList();
    boolean hasSuccessor =
        sim.running().stream()
            .anyMatch(other ->
                !nodes.contains(other)
                    && holders.stream().anyMatch(holder -> knows(holder, other)));
    nodes.forEach(SimNode::leave);
    sim.runUntil(
        "T4: left",
        () -> nodes.stream().allMatch(node -> node.phase() == Phase.LEFT),
        ofMillis(3_100));
    nodes.forEach(sim::stop);
    if (!isHeld()
        && (hasSuccessor || nodes.stream().noneMatch(node -> node.settings().wasLastHolder()))) {
      throw new Violation(
          sim.describe("T4: the settings are lost" + (hasSuccessor ? "" : " in silence")));
    }
  }

  private boolean knows(SimNode holder, SimNode other) {
    return sim.nodes().indexOf(other) < seeds || holder.record(other.id()) != null;
  }

  private boolean isHeld() {
    return sim.running().stream().anyMatch(this::holdsAll);
  }

  private boolean holdsAll(SimNode node) {
    return node.settings().values().equals(written);
  }
}
