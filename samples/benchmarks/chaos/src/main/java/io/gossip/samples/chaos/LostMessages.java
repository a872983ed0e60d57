package io.gossip.samples.chaos;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import picocli.CommandLine;

/**
 * Causes a fault while five processes publish. It ends with status 1 unless each listener gets each
 * message once and in order or a missed event, and has all held messages of a killed publisher.
 * Between two members without a fault, no message may be missing. Needs root and the program {@code
 * ip}.
 *
 * <pre>{@code
 * mvn -q -DskipTests -pl samples/benchmarks/chaos -am package
 * java -cp samples/benchmarks/chaos/target/chaos.jar \
 *     io.gossip.samples.chaos.LostMessages --quiet
 * }</pre>
 */
@CommandLine.Command(name = "LostMessages", showDefaultValues = true)
public final class LostMessages extends NetworkMeasurement<LostMessages.Trouble> {

  private static final int FAR = MessagingGroup.FAR;

  enum Trouble {
    /** A publisher gets {@code kill -9}. */
    KILL,
    /** A member is stopped. */
    STOP,
    /** A member is cut off. */
    CUT
  }

  @CommandLine.Option(names = "--fault", split = ",", description = "Of ${COMPLETION-CANDIDATES}.")
  List<Trouble> troubles = new ArrayList<>(List.of(Trouble.values()));

  @CommandLine.Option(names = "--seconds", description = "Length of a stop or a cut.")
  int seconds = 90;

  @CommandLine.Option(names = "--rate", description = "Messages a second of each member.")
  int rate = 200;

  private LostMessages() {}

  /** Runs the program; {@code --help} lists the options. */
  public static void main(String[] args) {
    new LostMessages().runAndExit(args);
  }

  @Override
  List<Trouble> cases() {
    return troubles;
  }

  @Override
  boolean measure(Trouble trouble, NamespacePair network) {
    try (MessagingGroup group = new MessagingGroup()) {
      group.start(network, quiet);
      group.living().forEach(member -> group.publish(member, rate));
      ProcessGroup.pause(5_000);
      cause(trouble, network, group);
      ProcessGroup.pause(5_000);
      return check(trouble, group);
    }
  }

  private void cause(Trouble trouble, NamespacePair network, MessagingGroup group) {
    switch (trouble) {
      case KILL -> group.child(FAR).signal("KILL"); // kill() would discard its last lines
      case STOP -> {
        group.child(FAR).signal("STOP");
        ProcessGroup.pause(seconds * 1_000L);
        group.child(FAR).signal("CONT");
        group.awaitContact();
      }
      case CUT -> {
        network.losePackets(true);
        ProcessGroup.pause(seconds * 1_000L);
        network.losePackets(false);
        group.awaitContact();
      }
    }
  }

  private static boolean check(Trouble trouble, MessagingGroup group) {
    boolean killed = trouble == Trouble.KILL;
    int survivors = killed ? FAR : MessagingGroup.SIZE;
    long[] published = new long[MessagingGroup.SIZE];
    Arrays.setAll(
        published, member -> member < survivors ? group.stopPublishing(member) : lastKnown(group));
    long begin = Line.now();
    // A member may wait 60 s for a message before it reports it as missed.
    Wait.atMost(70, () -> routes(group, survivors, published).stream().allMatch(Route::isMet));
    long settledMillis = (Line.now() - begin) / 1_000;
    List<Route> routes = routes(group, survivors, published);
    List<Route> broken = routes.stream().filter(route -> !route.isMet()).toList();
    System.out.printf(
        "%s: %,d messages%s; %,d deliveries missing, %,d silently; %d twice or out of order; missed events %s; checked %d ms after the last message: %s%n",
        trouble,
        Arrays.stream(published).sum(),
        killed ? ", " + group.held(FAR) + " held of the killed publisher" : "",
        routes.stream().mapToLong(route -> route.got.missing()).sum(),
        routes.stream().mapToLong(route -> route.got.silent()).sum(),
        routes.stream().mapToLong(route -> route.got.disordered()).sum(),
        group.missedEvents(),
        settledMillis,
        broken.isEmpty() ? "met" : "MISSED");
    broken.forEach(route -> System.out.println("  " + route));
    return broken.isEmpty();
  }

  /** Returns the last number of the killed publisher that was held, or has reached a listener. */
  private static long lastKnown(MessagingGroup group) {
    if (group.held(FAR) == 0) {
      throw new IllegalStateException("No message of the killed publisher was held");
    }
    return IntStream.range(0, FAR)
        .mapToLong(listener -> group.receipts(listener, FAR, 0).last())
        .reduce(group.held(FAR), Math::max);
  }

  private static List<Route> routes(MessagingGroup group, int survivors, long[] published) {
    List<Route> routes = new ArrayList<>();
    for (int from = 0; from < MessagingGroup.SIZE; from++) {
      for (int to = 0; to < survivors; to++) {
        Receipts.Summary got = group.receipts(to, from, published[from]);
        boolean sameSide = (from == FAR) == (to == FAR);
        // The last message of a survivor is from after the fault, so it must arrive.
        routes.add(
            from < survivors
                ? new Route(from, to, sameSide ? published[from] : 0, published[from], got)
                : new Route(from, to, group.held(from), group.held(from), got));
      }
    }
    return routes;
  }

  /** What one listener must have of one publisher, and what it has. */
  private record Route(
      int from, int to, long requiredComplete, long requiredLast, Receipts.Summary got) {
    boolean isMet() {
      return got.silent() == 0
          && got.disordered() == 0
          && got.complete() >= requiredComplete
          && got.last() >= requiredLast;
    }
  }
}
