package io.gossip.sim.tool;

import io.gossip.sim.ActiveFault;
import io.gossip.sim.Faults;
import io.gossip.sim.NodeSpec;
import io.gossip.sim.SimNode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The actions that a timetable can have. */
final class ScenarioActions {
  /** Time that a leaving process has before it is stopped. */
  private static final Duration LEAVE_TIME = Duration.ofSeconds(5);

  private ScenarioActions() {}

  /** Reads an action, starting with its verb. */
  static ScenarioAction parse(StatementReader words) {
    String verb = words.word("an action");
    return switch (verb) {
      case "update" ->
          new Update(Target.parse(words), words.take("key") ? words.word("a key") : "mark");
      case "pause",
          "block",
          "starve",
          "slow",
          "deafen",
          "mute",
          "lose",
          "flap",
          "clog",
          "swizzle",
          "choke",
          "fill",
          "drift",
          "flood" ->
          NodeFaults.parse(verb, words);
      case "grey" -> new Grey(Location.region(words).name(), needed("for", words));
      case "worsen" -> worsen(words);
      case "clock" -> new Clock(Target.parse(words), words.expect("by").duration());
      case "crash" -> new End(Target.parse(words), false, optional("for", words));
      case "silence" -> new End(Target.parse(words), true, optional("for", words));
      case "restart" -> restart(words);
      case "leave" -> new Leave(Target.parse(words));
      case "join" -> join(words);
      case "cut" -> cut(words);
      case "change" -> new ChangeAddress(Target.parse(words.expect("address", "of")));
      case "resolve" -> {
        words.expect("seeds", "to");
        yield new Resolve(words.take("nothing") ? null : Target.parse(words));
      }
      case "forget" -> {
        words.expect("streams").expect("of");
        yield new HalfOpen(Target.parse(words));
      }
      case "reset" -> {
        words.expect("streams").expect("of");
        yield new Reset(Target.parse(words));
      }
      case "jam" -> new Jam(Target.parse(words), needed("for", words));
      case "reject" -> {
        Target one = Target.parse(words);
        yield new Reject(one, Target.parse(words.expect("and")), false, needed("for", words));
      }
      case "refuse" -> {
        Target one = Target.parse(words);
        yield new Reject(one, Target.parse(words.expect("and")), true, needed("for", words));
      }
      case "bridge" -> {
        Target left = Target.parse(words);
        yield new Bridge(left, Target.parse(words.expect("and")), needed("for", words));
      }
      case "ring" -> {
        int reach = words.expect("reach").count(1);
        yield new Ring(reach, needed("for", words));
      }
      case "heal" ->
          world -> {
            world.cuts().endAll();
            world.moment("heal");
          };
      default -> throw words.errorAtLastWord("unknown action");
    };
  }

  private static Duration needed(String word, StatementReader words) {
    return words.expect(word).length();
  }

  private static @Nullable Duration optional(String word, StatementReader words) {
    return words.take(word) ? words.length() : null;
  }

  private static ScenarioAction restart(StatementReader words) {
    Target who = Target.parse(words);
    Duration within = words.take("within") ? words.length() : Duration.ZERO;
    boolean renamed = words.take("with", "new", "ids");
    Duration clock = words.take("clock") ? words.duration() : Duration.ZERO;
    return new Restart(who, within, renamed, clock);
  }

  private static ScenarioAction worsen(StatementReader words) {
    double loss = words.take("loss") ? words.share() : 0;
    Duration latency = words.take("latency") ? words.length() : Duration.ZERO;
    return new Worsen(loss, latency, needed("for", words));
  }

  private static ScenarioAction join(StatementReader words) {
    int count = words.count(1);
    if (!words.take("nodes") && !words.take("node")) {
      throw words.errorAtNextWord("expected \"nodes\"");
    }
    Location zone = words.take("into") ? Location.zone(words.expect("zone")) : null;
    return new Join(count, zone, words.take("within") ? words.length() : Duration.ZERO);
  }

  private static ScenarioAction cut(StatementReader words) {
    Cut.Way way = words.take("from") ? Cut.Way.FROM : words.take("to") ? Cut.Way.TO : Cut.Way.BOTH;
    return new Cut(Target.parse(words), way, optional("for", words));
  }

  /** Writes a key, and marks the update for the measurements. */
  record Update(Target who, String key) implements ScenarioAction {
    @Override
    public void strike(World world) {
      for (NodeSlot resident : world.choose(who, false)) {
        world.spread().mark(resident, world.sim().time());
        resident.node().put(key, "at " + world.time().toNanos());
      }
      world.moment("update");
    }
  }

  /**
   * Kills nodes (kill -9), or takes the power from their machines. If a time is given, the same
   * members return after it.
   */
  record End(Target who, boolean power, @Nullable Duration time) implements ScenarioAction {
    @Override
    public void strike(World world) {
      for (NodeSlot resident : world.choose(who, false)) {
        world.ending(resident);
        if (power) {
          world.sim().silence(resident.node());
        } else {
          world.sim().crash(resident.node());
        }
        world.afterAny(time, () -> comeBack(world, resident));
      }
    }

    private static void comeBack(World world, NodeSlot resident) {
      if (!resident.isRunning()) {
        world.replace(resident, resident.node().spec());
        world.moment("restart");
      }
    }
  }

  /**
   * Kills nodes and starts them again, one after the other in equal steps; those that do not run
   * are started.
   */
  record Restart(Target who, Duration within, boolean renamed, Duration clock)
      implements ScenarioAction {
    @Override
    public void strike(World world) {
      List<NodeSlot> chosen = world.choose(who, true);
      for (int i = 0; i < chosen.size(); i++) {
        NodeSlot resident = chosen.get(i);
        Duration wait = within.multipliedBy(i).dividedBy(chosen.size());
        world.after(wait, () -> restart(world, resident));
      }
    }

    private void restart(World world, NodeSlot resident) {
      NodeSpec spec = resident.node().spec();
      NodeSpec named = renamed ? spec.withId(world.freshName()) : spec;
      world.replace(resident, named.withClockOffset(spec.clockOffset().plus(clock)));
      world.moment("restart");
    }
  }

  /** Lets nodes leave, and stops them after the time that this needs. */
  record Leave(Target who) implements ScenarioAction {
    @Override
    public void strike(World world) {
      for (NodeSlot resident : world.choose(who, false)) {
        SimNode leaving = resident.node();
        leaving.leave();
        world.after(
            LEAVE_TIME,
            () -> {
              if (leaving.isRunning()) {
                world.sim().stop(leaving);
              }
            });
      }
      world.moment("leave");
    }
  }

  /**
   * Starts further nodes in equal steps. If no zone is given, each gets the zone whose turn it is.
   */
  record Join(int count, @Nullable Location zone, Duration within) implements ScenarioAction {
    @Override
    public void strike(World world) {
      for (int i = 0; i < count; i++) {
        world.after(
            within.multipliedBy(i).dividedBy(count),
            () -> {
              NodeSpec spec = world.sim().spec(world.sim().nodes().size());
              world.sim().start(zone == null ? spec : spec.inZone(zone.name()));
              world.addNewNodes();
              world.moment("join");
            });
      }
    }
  }

  /** Blocks everything between these nodes and the others, for a while or until healed. */
  record Cut(Target who, Way way, @Nullable Duration time) implements ScenarioAction {

    /** The directions that are cut. */
    enum Way {
      BOTH,
      FROM,
      TO
    }

    @Override
    public void strike(World world) {
      List<NodeSlot> chosen = world.choose(who, true);
      Cuts.Cut cut =
          world
              .cuts()
              .add(
                  fault(world, NodeSlot.nodes(chosen)),
                  chosen,
                  joined -> way == Way.BOTH && isPlace() && world.isIn(joined, who.place()));
      world.moment("cut");
      world.afterAny(
          time,
          () -> {
            if (world.cuts().end(cut)) {
              world.moment("heal");
            }
          });
    }

    private ActiveFault fault(World world, List<SimNode> inside) {
      Faults faults = world.sim().faults();
      if (way != Way.BOTH) {
        List<SimNode> outside = new ArrayList<>(world.sim().nodes());
        outside.removeAll(inside);
        return way == Way.FROM ? faults.oneWay(inside, outside) : faults.oneWay(outside, inside);
      }
      // Nodes that start there later are cut off, too.
      String name = who.place().name();
      return !isPlace()
          ? faults.islands(List.of(List.of(), inside))
          : who.place().kind() == Location.Kind.ZONE
              ? faults.cutZone(name)
              : faults.cutRegion(name);
    }

    private boolean isPlace() {
      Location.Kind kind = who.place().kind();
      return who.isWhole() && (kind == Location.Kind.ZONE || kind == Location.Kind.REGION);
    }
  }

  /** Gives the machines of these nodes other addresses while they run. */
  record ChangeAddress(Target who) implements ScenarioAction {
    @Override
    public void strike(World world) {
      for (NodeSlot resident : world.choose(who, false)) {
        world.changeAddress(resident);
      }
      world.moment("change");
    }
  }

  /**
   * Makes the name of the seeds resolve to the addresses of these nodes from now on; to none if
   * {@code null}.
   */
  record Resolve(@Nullable Target who) implements ScenarioAction {
    @Override
    public void strike(World world) {
      List<NodeSlot> chosen = who == null ? List.of() : world.choose(who, true);
      SeedAddresses.resolveTo(world.sim(), NodeSlot.nodes(chosen));
      world.moment("resolve");
    }
  }

  /** Makes the devices between these nodes and all others forget their streams. */
  record HalfOpen(Target who) implements ScenarioAction {
    @Override
    public void strike(World world) {
      for (NodeSlot resident : world.choose(who, true)) {
        for (SimNode other : world.sim().nodes()) {
          world.sim().faults().loseStreams(resident.node(), other);
        }
      }
    }
  }

  /** Resets all streams of these nodes. */
  record Reset(Target who) implements ScenarioAction {
    @Override
    public void strike(World world) {
      for (NodeSlot resident : world.choose(who, false)) {
        world.sim().faults().resetStreams(resident.node());
      }
    }
  }

  /** Fills the queues of new connections of these nodes for a while. */
  record Jam(Target who, Duration time) implements ScenarioAction {
    @Override
    public void strike(World world) {
      for (NodeSlot resident : world.choose(who, false)) {
        world.sim().faults().fillBacklog(resident.node()).lasting(time);
      }
    }
  }

  /** Lets a firewall refuse the traffic between two parts, with resets or with ICMP messages. */
  record Reject(Target one, Target other, boolean byIcmp, Duration time) implements ScenarioAction {
    @Override
    public void strike(World world) {
      List<SimNode> here = NodeSlot.nodes(world.choose(one, true));
      List<SimNode> there = NodeSlot.nodes(world.choose(other, true));
      Faults faults = world.sim().faults();
      (byIcmp ? faults.refuse(here, there) : faults.reject(here, there)).lasting(time);
      world.after(time, () -> world.moment("recovery"));
    }
  }

  /** Separates two parts; nodes in neither part still reach both. */
  record Bridge(Target left, Target right, Duration time) implements ScenarioAction {
    @Override
    public void strike(World world) {
      List<SimNode> one = NodeSlot.nodes(world.choose(left, true));
      List<SimNode> other = NodeSlot.nodes(world.choose(right, true));
      world.sim().faults().bridge(one, other).lasting(time);
      world.after(time, () -> world.moment("recovery"));
    }
  }

  /** Lets each node reach only this many neighbours on both sides. */
  record Ring(int reach, Duration time) implements ScenarioAction {
    @Override
    public void strike(World world) {
      world.sim().faults().ring(world.sim().nodes(), reach).lasting(time);
      world.after(time, () -> world.moment("recovery"));
    }
  }

  /** Makes a region partly reachable. */
  record Grey(String region, Duration time) implements ScenarioAction {
    @Override
    public void strike(World world) {
      world.sim().faults().grey(region).lasting(time);
      world.after(time, () -> world.moment("recovery"));
    }
  }

  /** Makes all links lose more and take longer. */
  record Worsen(double loss, Duration latency, Duration time) implements ScenarioAction {
    @Override
    public void strike(World world) {
      world
          .sim()
          .faults()
          .worsen(link ->
              link.withLoss(Math.max(loss, link.loss().share()))
                  .withLatency(link.delay().least().plus(latency)))
          .lasting(time);
      world.after(time, () -> world.moment("recovery"));
    }
  }

  /** Changes the wall clocks of the machines of these nodes. */
  record Clock(Target who, Duration ahead) implements ScenarioAction {
    @Override
    public void strike(World world) {
      for (NodeSlot resident : world.choose(who, true)) {
        world.sim().faults().jumpWallClock(resident.node(), ahead);
      }
      world.moment("clock");
    }
  }
}
