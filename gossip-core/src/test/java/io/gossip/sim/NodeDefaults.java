package io.gossip.sim;

import io.gossip.membership.NodeId;
import io.gossip.swim.Seed;
import io.gossip.swim.SwimConfig;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The settings with which the processes of a world start, unless a scenario changes them for one.
 */
final class NodeDefaults {
  SwimConfig config = SwimConfig.lan();
  Map<String, String> state = Map.of();
  int seedCount = 3;
  @Nullable Seed onlySeed;
  private List<String> zones = List.of();

  void zones(Topology topology) {
    zones = topology.deal();
  }

  /** Returns the settings of process number {@code index}, counted from 0. */
  NodeSpec spec(int index) {
    return new NodeSpec(
        new NodeId("n" + (index + 1)),
        Simulation.address(index),
        zones.isEmpty() ? "" : zones.get(index % zones.size()),
        state,
        seeds(),
        config,
        Duration.ZERO,
        Duration.ZERO,
        "");
  }

  private List<Seed> seeds() {
    if (onlySeed != null) {
      return List.of(onlySeed);
    }
    List<Seed> seeds = new ArrayList<>(seedCount);
    for (int i = 0; i < seedCount; i++) {
      String host = Simulation.address(i).getAddress().getHostAddress();
      seeds.add(new Seed(host, Simulation.PORT));
    }
    return List.copyOf(seeds);
  }
}
