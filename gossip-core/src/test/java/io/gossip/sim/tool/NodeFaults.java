package io.gossip.sim.tool;

import io.gossip.sim.ActiveFault;
import io.gossip.sim.Faults;
import io.gossip.sim.SimNode;
import java.time.Duration;
import java.util.List;

/**
 * Faults of some nodes for a while. These nodes count as afflicted from then on: their deaths, and
 * the deaths that they declare, say nothing about healthy nodes.
 */
final class NodeFaults {
  private NodeFaults() {}

  /**
   * Starts a fault of some nodes. It gets the faults of the simulation, these nodes, and all nodes.
   */
  interface Means {
    ActiveFault strike(Faults faults, List<SimNode> afflicted, List<SimNode> all);
  }

  /** Reads a fault, starting after its verb. */
  static ScenarioAction parse(String verb, StatementReader words) {
    return switch (verb) {
      case "lose" -> lose(words);
      case "swizzle" -> new Swizzle(Target.parse(words), words.expect("for").length());
      default -> {
        Target who = Target.parse(words);
        Means means = means(verb, words);
        yield new Affliction(who, means, words.expect("for").length());
      }
    };
  }

  private static Means means(String verb, StatementReader words) {
    return switch (verb) {
      case "pause" -> (faults, afflicted, all) -> faults.pause(afflicted);
      case "block" -> (faults, afflicted, all) -> faults.block(afflicted);
      case "starve" -> {
        Duration late = words.expect("by").length();
        yield (faults, afflicted, all) -> faults.starve(afflicted, late);
      }
      case "slow" -> {
        Duration each = words.expect("to").length();
        yield (faults, afflicted, all) -> faults.slow(afflicted, each);
      }
      case "deafen" -> (faults, afflicted, all) -> faults.oneWay(all, afflicted);
      case "mute" -> (faults, afflicted, all) -> faults.oneWay(afflicted, all);
      case "flap" -> {
        Duration up = words.expect("up").length();
        Duration down = words.expect("down").length();
        yield (faults, afflicted, all) -> faults.flap(afflicted, others(all, afflicted), up, down);
      }
      case "clog" -> (faults, afflicted, all) -> faults.clog(all, afflicted);
      case "choke" -> {
        long bytes = words.expect("to").bytes();
        long queue = words.expect("queue").bytes();
        yield (faults, afflicted, all) -> faults.upload(afflicted, bytes, queue);
      }
      case "fill" -> (faults, afflicted, all) -> faults.fillSendBuffers(afflicted);
      case "drift" -> {
        double pace = words.expect("to").decimal();
        yield (faults, afflicted, all) -> faults.drift(afflicted, pace);
      }
      case "flood" -> {
        int rate = words.expect("with").count(1);
        yield (faults, afflicted, all) -> faults.flood(afflicted.get(0), rate);
      }
      default -> throw new IllegalArgumentException("unknown fault: " + verb);
    };
  }

  /**
   * Reads {@code lose 80% from 1% for 5m}, which is about the packets that these nodes send; with
   * {@code to} it is about those that they receive.
   */
  private static ScenarioAction lose(StatementReader words) {
    double share = words.share();
    boolean in = words.take("to");
    boolean out = !in || words.take("and");
    if (out) {
      words.expect("from");
    }
    Target who = Target.parse(words);
    Means means =
        (faults, afflicted, all) -> faults.lose(afflicted, in ? share : 0, out ? share : 0);
    return new Affliction(who, means, words.expect("for").length());
  }

  private static List<SimNode> others(List<SimNode> all, List<SimNode> afflicted) {
    return all.stream().filter(node -> !afflicted.contains(node)).toList();
  }

  /** A fault that lasts for a while. */
  record Affliction(Target who, Means means, Duration time) implements ScenarioAction {
    @Override
    public void strike(World world) {
      List<NodeSlot> chosen = world.choose(who, false);
      if (chosen.isEmpty()) {
        return;
      }
      chosen.forEach(NodeSlot::afflict);
      means.strike(world.sim().faults(), NodeSlot.nodes(chosen), world.sim().nodes()).lasting(time);
      world.after(time, () -> world.moment("recovery"));
    }
  }

  /** Holds the packets to these nodes, and releases them one node after the other. */
  record Swizzle(Target who, Duration time) implements ScenarioAction {
    @Override
    public void strike(World world) {
      List<NodeSlot> chosen = world.choose(who, false);
      chosen.forEach(NodeSlot::afflict);
      world.sim().faults().swizzle(NodeSlot.nodes(chosen), time);
      world.after(time, () -> world.moment("recovery"));
    }
  }
}
