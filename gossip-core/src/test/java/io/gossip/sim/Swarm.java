package io.gossip.sim;

import io.gossip.crypto.Key;
import io.gossip.crypto.Keyring;
import io.gossip.swim.SwimConfig;
import io.gossip.swim.SwimReport.Phase;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * One world that plays a {@link Schedule}. First come the faults, one after the other and also at
 * the same time, and no rule may be broken. Then all faults end, and the cluster must recover.
 */
final class Swarm {
  private static final int SEEDS = 3;
  private static final int MAX_ADDED = 20;
  private static final int FEW = 8;

  /** Members of a zone that are enough to tell a cut from deaths, even if one stays connected. */
  private static final int ENOUGH = 4;

  private static final int FIRST_NEW_ADDRESS = 1_000;

  final Simulation sim;
  private final Schedule schedule;
  private final MessageLoad messages;
  private final TableLoad tables;
  private final List<SimNode> leavers =
      new ArrayList<>(); // a starved process handles the call late
  private int newAddresses;
  private int newNames;

  private Swarm(Schedule schedule) {
    this.schedule = schedule;
    sim = new Simulation(schedule.seed()).config(schedule.variant()::change);
    messages = new MessageLoad(sim, schedule.seed());
    tables = new TableLoad(sim, new SplittableRandom(~schedule.seed()));
    schedule.variant().prepare(sim, Math.min(SEEDS, schedule.nodes()));
    if (schedule.variant() == Variant.SEALED) {
      sim.sealing(Keyring.of(Key.random(new SplittableRandom(schedule.seed()))));
    }
    for (int i = 0; i < schedule.nodes(); i++) {
      add();
    }
  }

  /** Plays a schedule. */
  static Swarm play(Schedule schedule) {
    Swarm swarm = new Swarm(schedule);
    try {
      swarm.playFaults();
      swarm.endFaults();
      swarm.checkRecovery();
      RollingRestarts.play(schedule.seed());
    } catch (Violation e) {
      throw e;
    } catch (RuntimeException | AssertionError e) {
      throw new Violation(swarm.sim.describe(String.valueOf(e)), e);
    }
    return swarm;
  }

  /** Returns the rare events of this world. */
  RareEventCounts rareEventCounts() {
    return sim.rareEventCounts();
  }

  private void playFaults() {
    for (Schedule.Step step : schedule.steps()) {
      Duration wait = Duration.ofMillis(step.millis()).minus(sim.time());
      if (!wait.isNegative()) {
        sim.run(wait);
      }
      messages.publishSome();
      tables.useSome();
      step.fault().strike(this, new SplittableRandom(step.draw()));
    }
  }

  /** Ends all faults: no process is paused or cut off any more, and the seeds run. */
  private void endFaults() {
    sim.faults().endAll();
    sim.heal();
    sim.links(Link.lan());
    for (SimNode node : List.copyOf(sim.nodes())) {
      sim.resume(node);
      endFaultsOf(node);
      if (leavers.contains(node) || isForeign(node)) {
        stop(node);
      }
    }
    for (int i = 0; i < Math.min(SEEDS, schedule.nodes()); i++) {
      if (!sim.node(i).isRunning()) {
        sim.restart(sim.node(i));
      }
    }
  }

  private static void endFaultsOf(SimNode node) {
    node.block(false);
    node.output().fill(false);
    node.loop().starve(0);
    node.loop().serviceTime(0);
    if (node.isRunning()) {
      node.loop().drift(1);
    }
  }

  private void checkRecovery() {
    SwimConfig config = schedule.variant().change(SwimConfig.lan().toBuilder()).build();
    Liveness liveness = new Liveness(sim, config);
    liveness.checkRecovery(this::stopProcessesInConflict);
    messages.checkRepair();
    tables.checkRepair();
    liveness.checkRest();
    messages.checkFullLoad(sim.running().get(0));
    liveness.checkWriteOf(sim.running().get(0));
    liveness.checkJoinOf(add());
    liveness.checkLeaveOf(last(sim.running()));
    List<SimNode> running = sim.running();
    liveness.checkCrashOf(running.get(running.size() / 2));
    running = sim.running();
    if (running.size() <= FEW) {
      liveness.checkPowerLossOf(running.subList(1, running.size()));
    } else {
      checkNetworkChanges(running);
    }
    tables.forge();
  }

  private void checkNetworkChanges(List<SimNode> running) {
    NetworkChanges changes = new NetworkChanges(sim);
    SplittableRandom random = new SplittableRandom(schedule.seed());
    SimNode member = running.get(running.size() - 1 - random.nextInt(FEW - SEEDS));
    changes.checkAddressChange(member, newAddress());
    Map<String, List<SimNode>> zones =
        running.stream().collect(Collectors.groupingBy(node -> node.spec().zone()));
    if (zones.size() > 1 && zones.values().stream().allMatch(zone -> zone.size() >= ENOUGH)) {
      List<SimNode> zone = zones.getOrDefault(member.spec().zone(), List.of());
      changes.checkCutWithoutDeaths(() -> cutOff(zone, random));
    }
    changes.checkReturnWithoutSeeds(sim.nodes().subList(0, SEEDS), member);
  }

  private ActiveFault cutOff(List<SimNode> zone, RandomGenerator random) {
    int connected = random.nextInt(zone.size() > ENOUGH ? 3 : 2);
    List<SimNode> inside = zone.subList(connected, zone.size());
    List<SimNode> outside = new ArrayList<>(sim.nodes());
    outside.removeAll(inside);
    Faults faults = sim.faults();
    return switch (random.nextInt(6)) {
      case 0 -> faults.oneWay(inside, outside);
      case 1 -> faults.oneWay(outside, inside);
      case 2 -> faults.reject(inside, outside);
      case 3 -> faults.refuse(inside, outside);
      default -> faults.islands(List.of(outside, inside));
    };
  }

  private static SimNode last(List<SimNode> nodes) {
    return nodes.get(nodes.size() - 1);
  }

  /** Stops processes that have lost an id conflict; they wait for their operator. */
  private void stopProcessesInConflict() {
    for (SimNode node : sim.nodes()) {
      if (node.isRunning() && node.phase() == Phase.CONFLICT) {
        stop(node);
      }
    }
  }

  private static boolean isForeign(SimNode node) {
    return !node.spec().config().cluster().equals(SwimConfig.lan().cluster());
  }

  // For the faults

  SimNode add() {
    int slot = sim.nodes().size();
    NodeSpec spec = sim.spec(slot).inZone(schedule.variant().zone(slot));
    if (MessageLoad.listensIn(slot)) {
      spec = spec.withState(SimMessages.LISTENING);
    }
    return sim.start(spec);
  }

  /** Lets a process leave, and stops it after the time that this needs. */
  void leave(SimNode node) {
    leavers.add(node);
    node.leave();
    sim.after(Duration.ofSeconds(5), () -> stop(node));
  }

  void stop(SimNode node) {
    if (node.isRunning()) {
      sim.stop(node);
    }
  }

  void pause(@Nullable SimNode node, Duration time) {
    if (node != null && !node.isPaused()) {
      sim.pause(node, time);
    }
  }

  boolean hasRoom() {
    return sim.nodes().size() < schedule.nodes() + MAX_ADDED;
  }

  boolean isSeed(SimNode node) {
    return sim.nodes().indexOf(node) < Math.min(SEEDS, schedule.nodes());
  }

  String newName() {
    return "x" + ++newNames;
  }

  InetSocketAddress newAddress() {
    return Simulation.address(FIRST_NEW_ADDRESS + newAddresses++);
  }

  SimNode any(RandomGenerator random) {
    return sim.node(random.nextInt(sim.nodes().size()));
  }

  /** Returns any process that runs and does not leave, if there is one. */
  @Nullable SimNode running(RandomGenerator random) {
    List<SimNode> running = sim.running();
    int choice = random.nextInt(1 << 16);
    return running.isEmpty() ? null : running.get(choice % running.size());
  }

  /** Returns any process that does not run, or a running one if all run. */
  SimNode gone(RandomGenerator random) {
    int from = random.nextInt(sim.nodes().size());
    for (int i = 0; i < sim.nodes().size(); i++) {
      SimNode node = sim.node((from + i) % sim.nodes().size());
      if (!node.isRunning()) {
        return node;
      }
    }
    return sim.node(from);
  }
}
