package io.gossip.sim;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;

/**
 * The settings, revocations and numbers of a swarm, and the checks after its faults. T2: all tables
 * become equal; with T1, the highest stamp has then won. V3: a revocation is at all members within
 * a second. N2: no number is older than two seconds.
 */
final class TableLoad {
  private static final Duration REPAIR = Duration.ofSeconds(30);
  private static final int MOST_REPORTERS = 5;

  private final Simulation sim;
  private final RandomGenerator random;
  private final List<SimNode> reporters = new ArrayList<>();
  private final boolean hasNumbers;

  TableLoad(Simulation sim, RandomGenerator random) {
    this.sim = sim;
    this.random = random;
    this.hasNumbers = random.nextInt(3) == 0;
  }

  /** Lets any process write or restore, now and then. */
  void useSome() {
    List<SimNode> running = sim.running();
    if (running.isEmpty()) {
      return;
    }
    SimNode node = running.get(random.nextInt(running.size()));
    String key = "key" + random.nextInt(3);
    String value = random.nextInt(4) == 0 ? null : "v".repeat(random.nextInt(800));
    switch (random.nextInt(12)) {
      case 0, 1 -> node.settings().write(key, value);
      case 2 -> {
        node.settings().write(key, value);
        node.settings().survey(key, running);
      }
      case 3 -> {
        node.revocations().write(key, value);
        node.revocations().confirm();
      }
      case 4 ->
          node.settings()
              .restore(sim.node(random.nextInt(sim.nodes().size())).settings().entries());
      case 5 -> node.settings().fetch();
      default -> {
        if (hasNumbers && reporters.size() < MOST_REPORTERS) {
          reporters.add(node);
          node.numbers().begin();
        }
      }
    }
  }

  /** Checks T2, V3 and N2 in a cluster that has recovered, and ends the numbers. */
  void checkRepair() {
    List<SimNode> all = sim.running();
    if (all.isEmpty()) {
      return;
    }
    sim.runUntil(
        "T2: equal tables",
        () ->
            all.stream()
                .allMatch(node ->
                    node.settings().entries().equals(all.get(0).settings().entries())
                        && node.revocations().entries().equals(all.get(0).revocations().entries())),
        REPAIR);
    reporters.retainAll(all);
    sim.run(Duration.ofSeconds(5));
    for (SimNode node : all) {
      if (node.numbers().oldestOf(reporters).toMillis() > 2_000) {
        throw new Violation(
            sim.describe("N2: " + node + " has old numbers of one of " + reporters));
      }
    }
    reporters.forEach(node -> node.numbers().end());
    all.get(0).revocations().write("last", "word");
    sim.runUntil(
        "V3: a revocation is known",
        () -> all.stream().allMatch(node -> node.revocations().values().containsKey("last")),
        Duration.ofSeconds(1));
  }

  /** Lets a process try to lift a revocation, which V1 must not find anywhere. */
  void forge() {
    sim.running().stream().limit(1).forEach(node -> node.revocations().forge("last", null));
    sim.run(Duration.ofMillis(100));
  }
}
