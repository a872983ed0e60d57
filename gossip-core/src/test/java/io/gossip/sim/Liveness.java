package io.gossip.sim;

import io.gossip.membership.MemberStatus;
import io.gossip.swim.SwimConfig;
import io.gossip.swim.SwimLoad;
import io.gossip.swim.SwimReport;
import io.gossip.swim.SwimReport.MemberReport;
import io.gossip.swim.SwimStats.Counter;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;

/**
 * The states that a world without faults must reach, each by its deadline. L1: a crash is detected.
 * L2: all members know what a member writes. L3: a member that was wrongly declared dead is ALIVE
 * again. L4: a new member joins. L5: suspicions and extra traffic end. L7: the only survivor
 * notices the deaths of all others. L8: all watch links are open. B4: no unfinished work is left.
 */
final class Liveness {
  private static final Duration REST = Duration.ofSeconds(20);
  private static final Duration WATCHED_REST = Duration.ofSeconds(20);
  private static final Duration LAST_SUSPICIONS = Duration.ofSeconds(60);
  private static final Duration AT_ONCE = Duration.ofSeconds(1);
  private static final Duration SOON = Duration.ofSeconds(3);

  /** Time until a kernel gives up a stream whose other side does not answer. */
  private static final Duration KEEPALIVE = Duration.ofSeconds(75);

  private static final Duration FORGETTING = Duration.ofSeconds(6);
  private static final double MOST_ABOVE_IDLE = 1.1;
  private static final int PERIODIC_TIMERS = 24;
  private static final int FEW = 3;

  private final Simulation sim;
  private final SwimConfig promised;

  /**
   * Creates the checks.
   *
   * @param promised the settings from which the deadlines follow
   */
  Liveness(Simulation sim, SwimConfig promised) {
    this.sim = sim;
    this.promised = promised;
  }

  private Deadlines deadlines() {
    return new Deadlines(promised, sim.running().size());
  }

  /** Checks that all running processes see exactly each other. */
  void checkRecovery() {
    checkRecovery(() -> {});
  }

  /**
   * Checks that all running processes see exactly each other.
   *
   * @param meanwhile runs repeatedly until they do
   */
  void checkRecovery(Runnable meanwhile) {
    Duration deadline = deadlines().recovery();
    Duration late = sim.time().plus(deadline.dividedBy(2));
    BooleanSupplier recovered =
        () -> {
          meanwhile.run();
          return sim.converged();
        };
    sim.runUntil(
        "L1-L3: one view",
        () -> recovered.getAsBoolean() || (sim.time().compareTo(late) > 0 && holdsAZone()),
        deadline);
    sim.runUntil("L1-L3: one view after the partition hold", recovered, deadline.plus(zoneHold()));
    sim.runUntilConverged(Duration.ZERO);
  }

  /** Kills a process, and checks that all others see it as dead. */
  void checkCrashOf(SimNode victim) {
    sim.crash(victim);
    sim.runUntil(
        "L1: " + victim + " is dead in one view",
        () -> sim.running().stream().anyMatch(observer -> seesAsDeparted(observer, victim)),
        deadlines().detection());
    sim.runUntil("L2: " + victim + " is dead in all views", () -> isGone(victim), SOON);
  }

  private static boolean seesAsDeparted(SimNode observer, SimNode victim) {
    MemberStatus status = observer.status(victim);
    return status != null && !status.isActive();
  }

  /**
   * Lets a process leave that can reach only half of the others, and checks that all know it at
   * once.
   */
  void checkLeaveOf(SimNode leaver) {
    List<SimNode> running = sim.running();
    for (int i = 0; i < running.size(); i += 2) {
      if (running.size() > FEW && running.get(i) != leaver) {
        sim.paths().cut(leaver.address(), running.get(i).address());
      }
    }
    leaver.leave();
    sim.runUntil("L2: " + leaver + " has left in all views", () -> hasLeft(leaver), AT_ONCE);
    sim.stop(leaver);
    sim.heal();
  }

  private boolean hasLeft(SimNode leaver) {
    return sim.running().stream()
        .allMatch(observer -> observer.status(leaver) == MemberStatus.LEFT);
  }

  /**
   * Takes the power from some machines, and checks that all others notice it. Even the only
   * survivor must notice it after its isolation hold.
   */
  void checkPowerLossOf(List<SimNode> victims) {
    victims.forEach(sim::silence);
    sim.runUntil(
        "L7: " + victims + " are dead in all views",
        () -> victims.stream().allMatch(this::isGone),
        deadlines().detection().plus(promised.deafHold()).plus(zoneHold()));
  }

  /**
   * Returns whether a process sees a zone as unreachable. If most machines of a zone have lost
   * their power, this looks like a cut.
   */
  private boolean holdsAZone() {
    return sim.running().stream().anyMatch(node -> !node.report().unreachableZones().isEmpty());
  }

  /**
   * Returns the partition hold if there are zones: silent members of a zone may be treated as cut
   * off first.
   */
  private Duration zoneHold() {
    boolean zones = sim.nodes().stream().anyMatch(node -> !node.spec().zone().isEmpty());
    return zones ? promised.partitionHold() : Duration.ZERO;
  }

  private boolean isGone(SimNode victim) {
    for (SimNode observer : sim.running()) {
      MemberStatus status = observer.status(victim);
      if (status != null && status.isActive()) {
        return false;
      }
    }
    return true;
  }

  /** Writes a key, and checks that all members know it at once. */
  void checkWriteOf(SimNode writer) {
    writer.put("last", "word");
    sim.runUntil(
        "L2: the write of " + writer + " is known",
        () ->
            sim.running().stream()
                .allMatch(observer -> "word".equals(observer.stateOf(writer).get("last"))),
        AT_ONCE);
  }

  /** Checks that a process that was just started sees all others and is seen by them. */
  void checkJoinOf(SimNode newcomer) {
    sim.runUntil(
        "L4: " + newcomer + " is taken in",
        () ->
            sim.running().stream().allMatch(other -> other.sees(newcomer) && newcomer.sees(other)),
        deadlines().join());
  }

  /** Checks that processes that were cut off from each other see each other again. */
  void checkReunion() {
    sim.runUntil("L3: all are back", sim::converged, deadlines().refutation());
  }

  /**
   * Checks that only periodic work goes on while nothing happens: no queued rumors, no suspicions
   * and no extra traffic.
   */
  void checkRest() {
    sim.run(REST);
    if (suspicionsRunning() > 0) {
      // A node with bad local health probes rarely and receives little, so it holds back deaths for
      // longer.
      sim.runUntil("B4: suspicions end", () -> suspicionsRunning() == 0, LAST_SUSPICIONS);
      sim.run(REST);
    }
    long suspicions = suspicions();
    long sent = sent();
    sim.run(WATCHED_REST);
    if (suspicions() != suspicions) {
      throw new Violation(sim.describe("L5: suspicions arise though nothing is wrong"));
    }
    double idle = idleMessages() * MOST_ABOVE_IDLE;
    if (sent() - sent > idle) {
      String found = (sent() - sent) + " datagrams at rest, more than " + (long) idle;
      throw new Violation(sim.describe("L5: " + found));
    }
    // A node asks one random member in each round whether its dead have left. So it may learn of a
    // leave at any time, and needs a moment to pass that on.
    sim.runUntil("B4: news of leaves end", () -> !hasJustLearnedOfALeave(), REST);
    sim.running().forEach(this::checkNothingLeft);
    sim.running().forEach(this::checkForgotten);
    sim.run(KEEPALIVE.plus(SOON)); // only now may a kernel notice that a firewall forgot a link
    sim.running().forEach(this::checkWatches);
  }

  private boolean hasJustLearnedOfALeave() {
    return sim.running().stream()
        .flatMap(node -> node.report().members().stream())
        .anyMatch(each ->
            each.member().status() == MemberStatus.LEFT && each.since().compareTo(SOON) < 0);
  }

  private void checkWatches(SimNode node) {
    SwimReport report = node.report();
    if (report.watched() != report.toWatch()) {
      String found = node + " watches " + report.watched() + " of " + report.toWatch();
      throw new Violation(sim.describe("L8: " + found));
    }
  }

  private void checkForgotten(SimNode node) {
    Duration retention = node.spec().config().departedRetention();
    for (MemberReport member : node.report().members()) {
      boolean departed = !member.member().status().isActive();
      if (departed && member.since().compareTo(retention.plus(FORGETTING)) > 0) {
        throw new Violation(sim.describe("B4: " + node + " does not forget " + member.member()));
      }
    }
  }

  private long suspicions() {
    return sim.running().stream().mapToLong(node -> node.stats().count(Counter.SUSPICIONS)).sum();
  }

  private long sent() {
    return sim.running().stream()
        .mapToLong(node -> node.stats().count(Counter.DATAGRAMS_SENT))
        .sum();
  }

  /**
   * Returns the expected datagrams: a ping and an ack per member and period (SWIM), and the
   * attempts to reach departed members.
   */
  private double idleMessages() {
    double messages = 0;
    for (SimNode node : sim.running()) {
      double seconds = (double) WATCHED_REST.toNanos();
      messages += 2 * seconds / node.spec().config().probeInterval().toNanos();
      double reconnects = seconds / node.spec().config().reconnectInterval().toNanos();
      messages += 2 + 2 * reconnects * (1 + node.view().departed().size());
    }
    return messages;
  }

  private int suspicionsRunning() {
    int running = 0;
    for (SimNode node : sim.running()) {
      running += node.load().suspicions();
    }
    return running;
  }

  private void checkNothingLeft(SimNode node) {
    SwimLoad load = node.load();
    // A probe of a member, or a new attempt to reach a dead one, may run at this moment.
    int dead = node.view().count(MemberStatus.DEAD);
    boolean alone = node.view().members().size() == 1; // and cannot pass rumors on
    boolean nothing =
        (load.rumors() == 0 || alone)
            && load.suspicions() == 0
            && load.relayed() == 0
            && load.probes() <= 1 + dead
            && load.streams() <= node.spec().seeds().size()
            && load.timers() <= PERIODIC_TIMERS + 3 * dead;
    if (!nothing) {
      throw new Violation(sim.describe("B4: " + node + " still holds " + load));
    }
  }
}
