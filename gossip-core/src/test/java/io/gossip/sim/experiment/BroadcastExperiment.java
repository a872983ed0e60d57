package io.gossip.sim.experiment;

import io.gossip.sim.Link;
import io.gossip.sim.SimNode;
import io.gossip.sim.Simulation;
import io.gossip.sim.Topology;
import io.gossip.wire.MessageType;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Predicate;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * Measures the time until all members know a piece of news, and the copies that each of them
 * receives.
 */
@Command(name = "broadcast", mixinStandardHelpOptions = true, showDefaultValues = true)
public final class BroadcastExperiment implements Runnable {

  private static final Duration STEP = Duration.ofMillis(1);
  private static final Duration LONGEST = Duration.ofSeconds(60);

  /** The time in which the last rumors are sent. */
  private static final Duration AFTERWARDS = Duration.ofMillis(2_500);

  @Option(names = "--nodes")
  private int nodes = 64;

  @Option(names = "--rounds")
  private int rounds = 200;

  @Option(names = "--loss", description = "Share of the packets that are lost.")
  private double loss;

  @Option(names = "--regions", description = "Regions, 40 ms apart in each direction.")
  private int regions = 1;

  @Option(names = "--seed")
  private long seed = 1;

  private final Map<String, List<Long>> millis = new LinkedHashMap<>();
  private final Map<String, Long> copies = new LinkedHashMap<>();

  private BroadcastExperiment() {}

  /** Runs the command, and ends the process with its exit code. */
  public static void main(String... args) {
    System.exit(new CommandLine(new BroadcastExperiment()).execute(args));
  }

  @Override
  public void run() {
    Link near = Link.lan().withLoss(loss);
    Topology topology =
        new Topology()
            .sameZone(near)
            .sameRegion(near)
            .betweenRegions(near.withLatency(Duration.ofMillis(40)));
    for (int i = 0; i < regions; i++) {
      topology.region("r" + i, 1, nodes / regions);
    }
    Simulation sim =
        new Simulation(seed)
            .keepEvents(false)
            .watchFullyOneIn(nodes)
            .topology(topology)
            .assembled(nodes)
            .run(Duration.ofSeconds(10));
    for (int round = 0; round < rounds; round++) {
      play(sim, round);
    }
    System.out.println("| news | median ms | 99 % ms | most ms | copies |");
    millis.forEach((news, times) -> {
      Collections.sort(times);
      System.out.printf(
          Locale.ROOT,
          "| %s | %d | %d | %d | %.2f |%n",
          news,
          times.get(times.size() / 2),
          times.get((int) Math.ceil(0.99 * times.size()) - 1),
          times.get(times.size() - 1),
          copies.getOrDefault(news, 0L) / (double) times.size() / nodes);
    });
  }

  private void play(Simulation sim, int round) {
    SimNode any = sim.node(sim.random().nextInt(nodes));
    String value = "round " + round;
    any.put("weight", value);
    measure(
        sim, "change", node -> value.equals(node.stateOf(any).get("weight")), MessageType.STATE);
    any.settings().write("limit", value);
    measure(
        sim,
        "setting",
        node -> value.equals(node.settings().values().get("limit")),
        MessageType.TABLE_ENTRY);
    SimNode leaver = join(sim);
    leaver.leave();
    measure(sim, "leave", node -> node.view().find(leaver.id()).isEmpty(), MessageType.LEFT);
    sim.stop(leaver);
    SimNode victim = join(sim);
    sim.crash(victim);
    measure(
        sim,
        "kill -9",
        node -> node.view().find(victim.id()).isEmpty(),
        MessageType.SUSPECT,
        MessageType.DEAD);
    sim.running().forEach(node -> node.forget(victim.id()));
  }

  /** The time begins when a seed has accepted the newcomer. */
  private SimNode join(Simulation sim) {
    SimNode newcomer = sim.add();
    long before = received(sim, MessageType.ALIVE);
    while (sim.nodes().subList(0, 3).stream().noneMatch(node -> node.sees(newcomer))) {
      sim.run(STEP.dividedBy(10));
    }
    copies.merge("newcomer", received(sim, MessageType.ALIVE) - before, Long::sum);
    measure(sim, "newcomer", node -> node.sees(newcomer), MessageType.ALIVE);
    return newcomer;
  }

  private void measure(
      Simulation sim, String news, Predicate<SimNode> knows, MessageType... types) {
    long before = received(sim, types);
    long steps = 0;
    for (SimNode node : sim.nodes().subList(0, nodes)) {
      while (!knows.test(node) && steps < LONGEST.dividedBy(STEP)) {
        sim.run(STEP);
        steps++;
      }
    }
    sim.run(AFTERWARDS);
    millis.computeIfAbsent(news, key -> new ArrayList<>()).add(steps);
    copies.merge(news, received(sim, types) - before, Long::sum);
  }

  private long received(Simulation sim, MessageType... types) {
    return sim.nodes().subList(0, nodes).stream()
        .flatMapToLong(node -> Arrays.stream(types).mapToLong(node.stats()::received))
        .sum();
  }
}
