package io.gossip.sim.tool;

import io.gossip.membership.MembershipEvent;
import io.gossip.membership.NodeId;
import io.gossip.sim.NodeSpec;
import io.gossip.sim.SimNode;
import io.gossip.sim.Simulation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/** The world of a scenario while it runs: its nodes, its cuts, and the measurements. */
final class World {
  private static final int FIRST_NEW_ADDRESS = 0xFE0000; // there are fewer nodes

  private final Scenario scenario;
  private final Simulation sim;
  private final List<NodeSlot> nodeSlots = new ArrayList<>();
  private final Map<NodeId, NodeSlot> byName = new HashMap<>(); // never iterated
  private final Map<String, List<NodeSlot>> groups = new LinkedHashMap<>();
  private final Cuts cuts = new Cuts();
  private final Traffic traffic;
  private final Spread spread = new Spread();
  private final Deaths deaths;
  private final Divergence divergence = new Divergence();
  private final EventCounts eventCounts = new EventCounts();
  private final FormerAddresses formerAddresses = new FormerAddresses();
  private Duration zero = Duration.ZERO;
  private boolean measuring;
  private int named;
  private int addressed;

  World(Scenario scenario, Simulation sim) {
    this.scenario = scenario;
    this.sim = sim;
    traffic = new Traffic(scenario.seedNodes(), scenario.rest());
    deaths = new Deaths(cuts::separated);
    sim.listen(this::published);
  }

  private void published(SimNode observer, MembershipEvent event) {
    if (!measuring) {
      return;
    }
    NodeSlot resident = byName.get(observer.id());
    if (resident != null) {
      eventCounts.published(event);
      deaths.published(resident, byName.get(event.member().id()), event, sim.time());
      spread.saw(resident, event.member(), sim.time());
    }
  }

  // Time

  /** Starts the measurements at time 0. */
  void begin() {
    zero = sim.time();
    measuring = true;
    traffic.begin(nodeSlots);
    eventCounts.begin();
    scenario.groups().forEach((name, who) -> groups.put(name, choose(who, true)));
    moment("start");
  }

  /** Returns the time since time 0. */
  Duration time() {
    return sim.time().minus(zero);
  }

  /** Records a change after which the views should become equal again. */
  void moment(String name) {
    if (measuring) {
      divergence.moment(name, sim.time());
    }
  }

  /** Checks views and addresses; called every tenth of a second. */
  void look() {
    divergence.look(sim.time(), sim.running());
    formerAddresses.look(sim.time(), sim.running());
  }

  /** Takes the measurements of one second. */
  void second() {
    traffic.second(time(), nodeSlots);
    deaths.second(time());
    divergence.sample(time(), sim.running());
  }

  // Nodes

  /** Adds the processes that the simulation has started since the last call. */
  void addNewNodes() {
    for (int slot = nodeSlots.size(); slot < sim.nodes().size(); slot++) {
      NodeSlot resident = new NodeSlot(slot, sim.node(slot), sim.time());
      nodeSlots.add(resident);
      byName.put(resident.node().id(), resident);
      eventCounts.started(resident.node().stats());
      cuts.joined(resident);
    }
  }

  /** Starts a process in the slot of another, which is killed if it still runs. */
  void replace(NodeSlot resident, NodeSpec spec) {
    if (resident.isRunning() && measuring) {
      deaths.ended(resident, sim.time(), nodeSlots);
    }
    byName.remove(resident.node().id(), resident);
    byName.put(spec.id(), resident);
    resident.replaceProcess(sim.replace(resident.node(), spec), sim.time());
    eventCounts.started(resident.node().stats());
  }

  /** Gives the machine of a process an address that no machine had. */
  void changeAddress(NodeSlot resident) {
    SimNode node = resident.node();
    formerAddresses.left(node, node.address(), sim.time());
    sim.faults().changeAddress(node, Simulation.address(FIRST_NEW_ADDRESS + addressed++));
  }

  /** Records that a process is about to end without leaving. */
  void ending(NodeSlot resident) {
    deaths.ended(resident, sim.time(), nodeSlots);
    moment("crash");
  }

  /** Returns an id that no process had. */
  String freshName() {
    return "x" + ++named;
  }

  /**
   * Returns the nodes of a target that run and are not paused; if {@code any}, those of all slots.
   */
  List<NodeSlot> choose(Target who, boolean any) {
    List<NodeSlot> candidates = new ArrayList<>();
    for (NodeSlot resident : in(who.place())) {
      if (any || (resident.isRunning() && !resident.node().isPaused())) {
        candidates.add(resident);
      }
    }
    return who.choose(candidates, sim.random());
  }

  private List<NodeSlot> in(Location place) {
    if (place.kind() == Location.Kind.GROUP) {
      List<NodeSlot> group = groups.get(place.name());
      if (group == null) {
        throw new IllegalStateException("groups are chosen at time 0, when there was no " + place);
      }
      return group;
    }
    List<NodeSlot> there = new ArrayList<>();
    for (NodeSlot resident : nodeSlots) {
      if (isIn(resident, place)) {
        there.add(resident);
      }
    }
    return there;
  }

  boolean isIn(NodeSlot resident, Location place) {
    return switch (place.kind()) {
      case ALL -> true;
      case SEEDS -> resident.slot() < scenario.seedNodes();
      case REGION -> resident.region().equals(place.name());
      case ZONE -> resident.zone().equals(place.name());
      case NODE -> resident.slot() + 1 == Integer.parseInt(place.name());
      case GROUP -> false;
    };
  }

  // Access for actions

  Simulation sim() {
    return sim;
  }

  Cuts cuts() {
    return cuts;
  }

  RandomGenerator random() {
    return sim.random();
  }

  /** Runs an action after this time. */
  void after(Duration time, Runnable action) {
    sim.after(time, action);
  }

  /** Runs an action after this time; never if {@code time} is {@code null}. */
  void afterAny(@Nullable Duration time, Runnable action) {
    if (time != null) {
      sim.after(time, action);
    }
  }

  // Measurements

  Scenario scenario() {
    return scenario;
  }

  List<NodeSlot> nodeSlots() {
    return Collections.unmodifiableList(nodeSlots);
  }

  Traffic traffic() {
    return traffic;
  }

  Spread spread() {
    return spread;
  }

  Deaths deaths() {
    return deaths;
  }

  Divergence divergence() {
    return divergence;
  }

  EventCounts eventCounts() {
    return eventCounts;
  }

  FormerAddresses formerAddresses() {
    return formerAddresses;
  }
}
