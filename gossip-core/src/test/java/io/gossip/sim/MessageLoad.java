package io.gossip.sim;

import io.gossip.addon.messages.protocol.stream.StreamMember;
import io.gossip.swim.SwimStats;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;

/**
 * The messages of a swarm, and the checks for them. M3: without faults, each listener has or has
 * reported all that any process has. M5: under a full load of messages and settings no member is
 * suspected, and news of members is as fast as without.
 */
final class MessageLoad {

  private static final Duration STEP = Duration.ofMillis(100);

  /** A process may wait for a message for as long as it lives. */
  private static final Duration REPAIR = Duration.ofSeconds(75);

  private static final int LARGE_BYTES = 1_024;

  /** Few processes listen, because the swarm of streams has the relays. */
  private static final int LISTENERS_AMONG = 18;

  private final Simulation sim;
  private final SplittableRandom random;

  MessageLoad(Simulation sim, long seed) {
    this.sim = sim;
    this.random = new SplittableRandom(seed ^ Long.MIN_VALUE);
  }

  /** Returns whether the process in this slot listens. */
  static boolean listensIn(int slot) {
    return slot < LISTENERS_AMONG && slot % 3 != 1 && (slot < 6 || slot % 3 == 0);
  }

  /** Lets any process publish a few messages, now and then. */
  void publishSome() {
    List<SimNode> running = sim.running();
    if (!running.isEmpty() && random.nextInt(3) == 0) {
      SimNode publisher =
          running.get(random.nextInt(Math.min(running.size(), 1 + random.nextInt(12))));
      for (int i = random.nextInt(3); i >= 0; i--) {
        publisher.messages().publish(random.nextInt(8) == 0 ? LARGE_BYTES : 20);
      }
    }
  }

  /** Checks M3 in a cluster that has recovered. */
  void checkRepair() {
    List<SimMessages> all = sim.running().stream().map(SimNode::messages).toList();
    Duration end = sim.time().plus(REPAIR);
    for (String lack;
        (lack = sim.world.ledger.findLack(all, sim.world.now())) != null;
        sim.run(STEP)) {
      if (sim.time().compareTo(end) > 0) {
        throw new Violation(sim.describe("M3: " + lack));
      }
    }
    sim.runUntil(
        "M3: each publisher reaches its listeners",
        () ->
            sim.running().stream()
                .noneMatch(node -> node.self().state().containsKey(StreamMember.UNDELIVERED)),
        REPAIR);
  }

  /** Checks that a member that publishes all it may still tells its own news at once. */
  void checkFullLoad(SimNode publisher) {
    long suspicions = suspicions();
    for (int i = 0; i < 30; i++) {
      publisher.messages().publish(LARGE_BYTES);
      publisher.settings().write("load" + i, "v".repeat(800));
    }
    sim.run(STEP);
    publisher.put("under", "load");
    sim.runUntil(
        "M5: a write under full load is known",
        () -> sim.running().stream().allMatch(node -> node.stateOf(publisher).containsKey("under")),
        STEP.multipliedBy(3));
    checkRepair();
    sim.runUntil(
        "M5: the settings are known",
        () ->
            sim.running().stream()
                .allMatch(node -> node.settings().entries().equals(publisher.settings().entries())),
        REPAIR);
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
