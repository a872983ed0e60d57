package io.gossip.samples.chaos;

import io.gossip.samples.chaos.BroadcastTrial.Burst;
import io.gossip.samples.chaos.BroadcastTrial.Carrier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.LongStream;
import org.springframework.boot.logging.LogLevel;
import org.springframework.boot.logging.LoggingSystem;
import picocli.CommandLine;

/**
 * Measures messages among five members in one JVM, beside JGroups and Redis pub/sub. It ends with
 * status 1 if a message does not arrive. Needs the program {@code redis-server}.
 *
 * <pre>{@code
 * mvn -q -DskipTests -pl samples/benchmarks/chaos -am package
 * java -cp 'samples/benchmarks/chaos/target/chaos.jar:samples/benchmarks/chaos/target/peers/*' \
 *     io.gossip.samples.chaos.MessageBenchmark
 * }</pre>
 */
@CommandLine.Command(name = "MessageBenchmark", showDefaultValues = true)
public final class MessageBenchmark extends Measurement {

  enum Part {
    /** How many messages a second arrive at all members. */
    RATE,
    /** The time until one message is at all members. */
    DELAY,
    /** Many messages in a loop. */
    BURST
  }

  @CommandLine.Option(names = "--part", split = ",", description = "Of ${COMPLETION-CANDIDATES}.")
  List<Part> parts = new ArrayList<>(List.of(Part.values()));

  @CommandLine.Option(
      names = "--rounds",
      description = "Rounds of each carrier for rate and delay, after as many that do not count.")
  int rounds = 5;

  @CommandLine.Option(
      names = "--carrier",
      split = ",",
      description = "For rate and burst; the last one is the peer. Of ${COMPLETION-CANDIDATES}.")
  List<Carrier> carriers = new ArrayList<>(List.of(Carrier.GOSSIP_KEYS, Carrier.JGROUPS_KEYS));

  @CommandLine.Option(names = "--seconds", description = "Length of a round.")
  int seconds = 3;

  @CommandLine.Option(names = "--warm-up", description = "Seconds of each step of the warm-up.")
  int warmUp = 4;

  @CommandLine.Option(names = "--window", description = "Most messages on their way, for the rate.")
  int window = 50_000;

  private MessageBenchmark() {}

  /** Runs the program; {@code --help} lists the options. */
  public static void main(String[] args) {
    new MessageBenchmark().runAndExit(args);
  }

  @Override
  public Integer call() throws Exception {
    LoggingSystem.get(getClass().getClassLoader()).setLogLevel(null, LogLevel.WARN);
    if (parts.contains(Part.RATE)) {
      rates();
    }
    if (parts.contains(Part.DELAY)) {
      delays();
    }
    return !parts.contains(Part.BURST) || bursts() ? 0 : 1;
  }

  private void rates() throws Exception {
    Map<Carrier, long[]> rates =
        alternate(
            carriers,
            trial -> trial.rate(warmUp, window),
            trial -> LongStream.of(Math.round(trial.rate(seconds, window))));
    long peer = percentile(Objects.requireNonNull(rates.get(carriers.getLast())), 50);
    System.out.println("\n| carrier | messages a second, median (least to most) | of the peer |");
    System.out.println("|---|---|---|");
    rates.forEach((carrier, sorted) ->
        System.out.printf(
            "| %s | %,d (%,d to %,d) | %.0f %% |%n",
            carrier,
            percentile(sorted, 50),
            sorted[0],
            percentile(sorted, 100),
            100.0 * percentile(sorted, 50) / peer));
  }

  private void delays() throws Exception {
    Map<Carrier, long[]> delays =
        alternate(
            List.of(Carrier.GOSSIP_KEYS, Carrier.REDIS),
            trial -> {
              trial.rate(warmUp, 2); // so that the code for single messages is compiled
              trial.delayNanos(warmUp);
            },
            trial -> trial.delayNanos(seconds));
    System.out.println("\n| carrier | at all five, median | 99 % |\n|---|---|---|");
    delays.forEach((carrier, sorted) ->
        System.out.printf(
            "| %s | %.3f ms | %.3f ms |%n",
            carrier, percentile(sorted, 50) / 1e6, percentile(sorted, 99) / 1e6));
  }

  /** Lets the carriers take turns, and returns the sorted values of all rounds. */
  private Map<Carrier, long[]> alternate(
      List<Carrier> compared,
      Consumer<BroadcastTrial> warm,
      Function<BroadcastTrial, LongStream> measure)
      throws Exception {
    Map<Carrier, BroadcastTrial> trials = new TreeMap<>();
    Map<Carrier, long[]> values = new TreeMap<>();
    try {
      for (Carrier carrier : compared) {
        trials.put(carrier, new BroadcastTrial(carrier));
      }
      trials.values().forEach(warm);
      // Carriers share code, which is compiled again when the next one has used it.
      for (int round = 0; round < rounds; round++) {
        trials.values().forEach(trial -> measure.apply(trial).close());
      }
      for (int round = 0; round < rounds; round++) {
        trials.forEach((carrier, trial) -> {
          LongStream earlier = Arrays.stream(values.getOrDefault(carrier, new long[0]));
          values.put(carrier, LongStream.concat(earlier, measure.apply(trial)).toArray());
        });
      }
    } finally {
      trials.values().forEach(BroadcastTrial::close);
    }
    values.values().forEach(Arrays::sort);
    return values;
  }

  private static long percentile(long[] sorted, int percent) {
    return sorted[(int) Math.ceil(sorted.length * (percent / 100.0)) - 1];
  }

  private boolean bursts() throws Exception {
    System.out.println(
        "\n| carrier | messages | bytes | at all five | refused | time | retained heap a member |");
    System.out.println("|---|---|---|---|---|---|---|");
    boolean complete = true;
    for (Carrier carrier : carriers) {
      if (!parts.contains(Part.RATE)) {
        warm(carrier);
      }
      complete &= burst(carrier, 10_000, BroadcastTrial.BYTES);
      complete &= burst(carrier, 100_000, BroadcastTrial.BYTES);
      complete &= burst(carrier, 1_000, 5_000);
    }
    return complete;
  }

  private void warm(Carrier carrier) throws Exception {
    try (BroadcastTrial trial = new BroadcastTrial(carrier)) {
      trial.rate(warmUp, window);
    }
  }

  private static boolean burst(Carrier carrier, int count, int bytes) throws Exception {
    try (BroadcastTrial trial = new BroadcastTrial(carrier)) {
      Burst burst = trial.burst(count, bytes);
      System.out.printf(
          "| %s | %,d | %,d | %,d | %,d | %.0f ms | %.1f MB |%n",
          carrier,
          count,
          bytes,
          burst.arrived(),
          burst.refused(),
          burst.millis(),
          burst.retainedBytes() / 1e6 / Broadcast.MEMBERS);
      return burst.arrived() == count;
    }
  }
}
