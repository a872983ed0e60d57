package io.gossip.sim;

import io.gossip.swim.SwimStats;
import io.gossip.wire.Limits;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;

/**
 * The messages of a swarm, and the checks for them. M5: under full load no member is suspected, and
 * news of members is as fast as without.
 */
final class MessageLoad {

  private static final Duration STEP = Duration.ofMillis(100);

  /** A process may wait for a message for as long as it lives. */
  private static final Duration REPAIR = Duration.ofSeconds(75);

  private final Simulation sim;
  private final SplittableRandom random;

  MessageLoad(Simulation sim, long seed) {
    this.sim = sim;
    this.random = new SplittableRandom(seed ^ Long.MIN_VALUE);
  }

  /** Lets any process publish a few messages, now and then. */
  void publishSome() {
    List<SimNode> running = sim.running();
    if (!running.isEmpty() && random.nextInt(3) == 0) {
      SimNode publisher =
          running.get(random.nextInt(Math.min(running.size(), 1 + random.nextInt(12))));
      for (int i = random.nextInt(3); i >= 0; i--) {
        publisher.messages().publish(random.nextInt(8) == 0 ? Limits.MESSAGE_BYTES : 20);
      }
    }
  }

  /** Checks M2 to M4 in a cluster that has recovered. */
  void checkRepair() {
    List<SimMessages> capable =
        sim.running().stream().map(SimNode::messages).filter(SimMessages::isCapable).toList();
    sim.runUntil("M3: equal journals", () -> MessageLedger.agree(capable), REPAIR);
    sim.world.ledger.checkComplete(capable, sim.world.now());
  }

  /** Checks that a member that publishes all it may still tells its own news at once. */
  void checkFullLoad(SimNode publisher) {
    long suspicions = suspicions();
    for (int i = 0; i < 30; i++) {
      publisher.messages().publish(Limits.MESSAGE_BYTES);
    }
    sim.run(STEP);
    publisher.put("under", "load");
    Duration limit =
        sim.running().stream().allMatch(node -> node.messages().isCapable())
            ? STEP.multipliedBy(3)
            : Duration.ofSeconds(2);
    sim.runUntil(
        "M5: a write under full load is known",
        () -> sim.running().stream().allMatch(node -> node.stateOf(publisher).containsKey("under")),
        limit);
    checkRepair();
    if (suspicions() != suspicions) {
      throw new Violation(sim.describe("M5: messages lead to suspicions"));
    }
  }

  private long suspicions() {
    return sim.running().stream()
        .mapToLong(node -> node.stats().count(SwimStats.Counter.SUSPICIONS))
        .sum();
  }
}
