package io.gossip.sim;

import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/** Plays seeds of the swarm on all processors, goes on after a failure, and lists all failures. */
final class SwarmSearch {
  private static final int SEEDS_PER_PROGRESS_LINE = 250;

  private final Seeds.Scenario scenario;
  private final Consumer<String> log;
  private final AtomicLong played = new AtomicLong();
  private final Queue<Long> failed = new ConcurrentLinkedQueue<>();

  SwarmSearch(Seeds.Scenario scenario, Consumer<String> log) {
    this.scenario = scenario;
    this.log = log;
  }

  /**
   * Plays the seeds, and exits with 1 if any has failed.
   *
   * @param args the first seed, the most seeds, and the most minutes
   */
  public static void main(String[] args) {
    SwarmSearch search =
        new SwarmSearch(
            seed -> {
              Swarm.play(Schedule.draw(seed));
              StreamSwarm.play(seed);
              LeaseSwarm.play(seed);
            },
            System.out::println);
    List<Long> failed =
        search.play(
            Long.parseLong(args[0]),
            Long.parseLong(args[1]),
            Duration.ofMinutes(Long.parseLong(args[2])));
    if (!failed.isEmpty()) {
      System.out.println("Replay and shrink one with");
      System.out.println(
          "mvn -pl gossip-core test -Dtest='SwarmTest#rulesHold*' -Dsim.seed=" + failed.get(0));
      System.out.println(
          "or, for rules M7 to M10, with -Dtest=MessageStreamsTest -Dsim.seeds=1 -Dsim.start=…");
      System.out.println("or, for rules K1 to K3, with -Dtest=LeaseSwarmTest -Dsim.seed=…");
      System.exit(1);
    }
  }

  /** Plays {@code count} seeds, or until the time is over, and returns those that failed. */
  List<Long> play(long first, long count, Duration time) {
    long begun = System.nanoTime();
    AtomicLong taken = new AtomicLong();
    Runnable player =
        () -> {
          while (System.nanoTime() - begun < time.toNanos()) {
            long index = taken.getAndIncrement();
            if (index >= count) {
              return;
            }
            play(first + index);
          }
        };
    IntStream.range(0, Runtime.getRuntime().availableProcessors())
        .parallel()
        .forEach(processor -> player.run());
    List<Long> sorted = failed.stream().sorted().toList();
    log.accept("Played " + played + " seeds from " + first + " on. Failed: " + sorted);
    return sorted;
  }

  private void play(long seed) {
    try {
      scenario.play(seed);
    } catch (RuntimeException | AssertionError e) {
      failed.add(seed);
      log.accept("seed " + seed + ": " + String.valueOf(e.getMessage()).split("\n", 2)[0]);
    }
    long count = played.incrementAndGet();
    if (count % SEEDS_PER_PROGRESS_LINE == 0) {
      log.accept(count + " played, " + failed.size() + " failed");
    }
  }
}
