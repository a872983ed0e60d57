package io.gossip.samples.chaos;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import picocli.CommandLine;

/**
 * Measures the time until four processes know of the {@code kill -9} of a fifth: at rest, and while
 * members publish as fast as they can. It ends with status 1 if a living member is suspected. Needs
 * root and the program {@code ip}.
 *
 * <pre>{@code
 * mvn -q -DskipTests -pl samples/benchmarks/chaos -am package
 * java -cp samples/benchmarks/chaos/target/chaos.jar \
 *     io.gossip.samples.chaos.KillUnderLoad --quiet
 * }</pre>
 */
@CommandLine.Command(name = "KillUnderLoad", showDefaultValues = true)
public final class KillUnderLoad extends NetworkMeasurement<Integer> {

  private static final int VICTIM = MessagingGroup.FAR;
  private static final String VICTIM_ID = MessagingInstance.name(VICTIM);

  @CommandLine.Option(names = "--seconds", description = "Time before the kill.")
  int seconds = 10;

  @CommandLine.Option(
      names = "--publishers",
      split = ",",
      description = "Members that publish, from 0 to 5.")
  List<Integer> publishers = new ArrayList<>(List.of(0, MessagingGroup.SIZE));

  @CommandLine.Option(
      names = "--busy-threads",
      description = "Threads of each member that only keep a processor busy, for comparison.")
  int busyThreads;

  private KillUnderLoad() {}

  /** Runs the program; {@code --help} lists the options. */
  public static void main(String[] args) {
    new KillUnderLoad().runAndExit(args);
  }

  @Override
  List<Integer> cases() {
    return publishers;
  }

  @Override
  boolean measure(Integer count, NamespacePair network) {
    try (MessagingGroup group = new MessagingGroup()) {
      group.start(network, quiet);
      return run(group, count);
    }
  }

  private boolean run(MessagingGroup group, int publisherCount) {
    long begin = Line.now();
    group.keepBusy(busyThreads);
    for (int member = 0; member < publisherCount; member++) {
      group.publish(member, NumberedPublisher.FULL_RATE);
    }
    // The kill comes at any point of the protocol period.
    ProcessGroup.pause(seconds * 1_000L + ThreadLocalRandom.current().nextInt(1_000));
    long killed = Line.now();
    group.child(VICTIM).kill();
    Wait.until(
        "all know of the kill",
        () ->
            deaths(group, killed).map(MessagingGroup.Report::by).distinct().count()
                == MessagingGroup.SIZE - 1);
    long known = deaths(group, killed).mapToLong(MessagingGroup.Report::time).max().orElseThrow();
    double rate = delivered(group) * 1e6 / (Line.now() - begin);
    List<String> suspected =
        group
            .reports(MessagingInstance.SUSPECTED, MessagingInstance.DEAD)
            .filter(report -> report.time() >= begin)
            .filter(report -> report.time() < killed || !report.subject().equals(VICTIM_ID))
            .map(MessagingGroup.Report::subject)
            .distinct()
            .toList();
    System.out.printf(
        "%d publishers, %,.0f messages a second at one listener, missed events %s: known to all after %d ms; living members suspected %s: %s%n",
        publisherCount,
        rate,
        group.missedEvents(),
        (known - killed) / 1_000,
        suspected,
        suspected.isEmpty() ? "met" : "MISSED");
    return suspected.isEmpty();
  }

  private static Stream<MessagingGroup.Report> deaths(MessagingGroup group, long since) {
    return group
        .reports(MessagingInstance.DEAD)
        .filter(report -> report.time() >= since && report.subject().equals(VICTIM_ID));
  }

  private static long delivered(MessagingGroup group) {
    return IntStream.range(0, MessagingGroup.SIZE)
        .mapToObj(publisher -> group.receipts(VICTIM - 1, publisher, 0))
        .mapToLong(receipts -> receipts.last() - receipts.missing())
        .sum();
  }
}
