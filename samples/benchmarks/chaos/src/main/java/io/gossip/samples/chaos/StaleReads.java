package io.gossip.samples.chaos;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import picocli.CommandLine;

/**
 * Changes prices during a fault, and measures how long real processes still read old ones from
 * their caches. It ends with status 1 if that is more than 2 s after contact. Needs root and the
 * program {@code ip}.
 *
 * <pre>{@code
 * mvn -q -DskipTests -pl samples/benchmarks/chaos -am package
 * java -cp samples/benchmarks/chaos/target/chaos.jar io.gossip.samples.chaos.StaleReads --quiet
 * }</pre>
 */
@CommandLine.Command(name = "StaleReads", showDefaultValues = true)
public final class StaleReads extends NetworkMeasurement<StaleReads.Trouble> {

  private static final long GOAL_MILLIS = 2_000;
  private static final int FAR = CachingGroup.FAR;

  enum Trouble {
    /** No fault: one price changes. */
    NONE,
    /** An instance gets {@code kill -9} while evictions wait in it. */
    KILL,
    /** An instance gets SIGTERM while evictions wait in it. */
    TERM,
    /** An instance is stopped while another one changes a price. */
    STOP,
    /** An instance is cut off, and both sides change a price. */
    CUT,
    /** The same, and the publisher on the larger side is killed during the cut. */
    CUT_KILL,
    /** An instance starts during a cut, and both sides change a price. */
    CUT_START,
    /** The same, and the publisher on the larger side is killed during the cut. */
    CUT_START_KILL
  }

  @CommandLine.Option(names = "--fault", split = ",", description = "Of ${COMPLETION-CANDIDATES}.")
  List<Trouble> troubles = new ArrayList<>(List.of(Trouble.values()));

  @CommandLine.Option(names = "--seconds", description = "Length of a stop or a cut.")
  int seconds = 90;

  @CommandLine.Option(
      names = "--kill-after",
      description =
          "Milliseconds from a change during a cut to the kill. With 0, its message may be lost.")
  int killAfterMillis;

  @CommandLine.Option(names = "--set", description = "A property of the instances, as name=value.")
  List<String> settings = new ArrayList<>();

  private StaleReads() {}

  /** Runs the faults that the command line names; {@code --help} lists the options. */
  public static void main(String[] args) {
    new StaleReads().runAndExit(args);
  }

  @Override
  List<Trouble> cases() {
    return troubles;
  }

  @Override
  boolean measure(Trouble trouble, NamespacePair network) throws IOException {
    try (CachingGroup group =
        new CachingGroup(network, settings.stream().map(each -> "--" + each).toList(), quiet)) {
      return run(trouble, network, group);
    }
  }

  private boolean run(Trouble trouble, NamespacePair network, CachingGroup group) {
    network.losePackets(trouble == Trouble.CUT_START || trouble == Trouble.CUT_START_KILL);
    for (int index = 0; index < CachingGroup.SIZE; index++) {
      group.start(index);
    }
    ProcessGroup.pause(3_000);
    Runnable lastStep = cause(trouble, network, group);
    long stale = group.stale();
    long end = Line.now();
    lastStep.run();
    OptionalLong fresh = group.awaitFresh();
    if (fresh.isEmpty()) {
      System.out.printf(
          "%s: %d stale prices, of which %d stay stale: MISSED%n", trouble, stale, group.stale());
      return false;
    }
    // Members need time to notice that a cut has ended.
    long contactMillis =
        trouble.name().startsWith("CUT") ? (group.firstContact(end) - end) / 1_000 : 0;
    long freshMillis = Math.max(0, fresh.getAsLong() - end) / 1_000;
    boolean met = freshMillis - contactMillis <= GOAL_MILLIS;
    System.out.printf(
        "%s: %d stale prices; contact after %d ms, none stale after %d ms: %s%n",
        trouble, stale, contactMillis, freshMillis, met ? "met" : "MISSED");
    return met;
  }

  /** Causes the fault, and returns the step from which the time counts. */
  private Runnable cause(Trouble trouble, NamespacePair network, CachingGroup group) {
    return switch (trouble) {
      case NONE -> () -> group.change(1, 0);
      case KILL, TERM -> {
        for (int count = 0; count < 5 * CachingInstance.ITEMS; count++) {
          group.change(FAR, count % CachingInstance.ITEMS);
        }
        Child child = group.remove(FAR);
        yield () -> {
          if (trouble == Trouble.KILL) {
            child.kill();
          } else {
            child.terminate();
          }
          child.awaitEnd(60);
        };
      }
      case STOP -> {
        group.child(FAR).signal("STOP");
        during(() -> group.change(1, 0));
        yield () -> group.child(FAR).signal("CONT");
      }
      case CUT, CUT_KILL, CUT_START, CUT_START_KILL -> {
        network.losePackets(true);
        during(() -> {
          group.change(1, 0);
          group.change(FAR, 1);
          if (trouble == Trouble.CUT_KILL || trouble == Trouble.CUT_START_KILL) {
            ProcessGroup.pause(killAfterMillis);
            group.remove(1).kill();
          }
        });
        yield () -> network.losePackets(false);
      }
    };
  }

  /**
   * Makes the changes after a quarter of the time. With 90 s, that is after the clear for a failed
   * member, and their messages expire before the end.
   */
  private void during(Runnable changes) {
    ProcessGroup.pause(seconds * 250L);
    changes.run();
    ProcessGroup.pause(seconds * 750L);
  }
}
