package io.gossip.applications;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.gossip.applications.FleetFaults.Event;
import io.gossip.applications.FleetFaults.Kind;
import io.gossip.lab.Lab;
import io.gossip.lab.NetworkLab;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * One long fleet: runs six applications under faults for {@code -Dsoak.minutes}, two hours by
 * default. Three are never replaced, and must not grow. It runs only when it is named.
 */
@NetworkLab
class Soak {
  private static final int INSTANCES = 6;

  /** Longer than idle threads and connections of the web server, and messages, are kept. */
  private static final Duration CALM = Duration.ofSeconds(75);

  /** Pools have a few more threads or connections at one moment than at another. */
  private static final int POOL_SLACK = 5;

  /**
   * Figures that rise for some seconds after an event, which occurs without a fault too: departed
   * members are forgotten. The lowest value in a minute is that of a quiet moment, and a leak
   * raises it.
   */
  private static final List<String> LEVELS = List.of("threads", "descriptors", "ownSeries");

  private static final int READINGS = 30;
  private static final Duration BETWEEN_READINGS = Duration.ofSeconds(2);

  private static final List<Kind> KINDS =
      List.of(Kind.PAUSE, Kind.LOSS, Kind.CUT, Kind.REJECTION, Kind.KILL, Kind.DEPLOYMENT);

  /** The members that are killed and deployed. */
  private static final List<Integer> REPLACEABLE = List.of(1, 3, 5);

  private final long seed = Long.getLong("soak.seed", System.nanoTime());
  private final Random random = new Random(seed);
  private final Map<Kind, Integer> counts = new EnumMap<>(Kind.class);
  private final List<FleetMember> instances = new ArrayList<>();

  @Test
  @Timeout(value = 7, unit = TimeUnit.DAYS)
  void applicationsAgreeAndHaveNotGrownAfterManyFaults(Lab lab) {
    System.out.println("The faults follow from -Dsoak.seed=" + seed);
    Fleet fleet = new Fleet(lab, "host", FleetSetup.TWO_SEEDS, INSTANCES, 0);
    for (int i = 0; i < INSTANCES; i++) {
      List<String> command = FleetPrograms.soaked();
      command.addAll(
          List.of(
              "--load.seed=" + (seed + i),
              "--load.works=QUICK",
              // Under a steady load, Tomcat keeps the threads that a burst has made it start.
              "--server.tomcat.threads.min-spare=32",
              "--server.tomcat.threads.max=32",
              "--spring.http.clients.connect-timeout=1s",
              "--spring.http.clients.read-timeout=2s",
              "--gossip.instance.zone=" + (i < INSTANCES / 2 ? "a" : "b"),
              "--gossip.metrics.all-series=true", // so that only a leak adds series
              "--gossip.settings.file=none",
              "--gossip.settings.keys=soak.*"));
      fleet.start(Fleet.STOCK, command);
    }
    instances.addAll(fleet.members);
    FleetFaults faults = new FleetFaults(fleet);
    Duration half = Duration.ofMinutes(Long.getLong("soak.minutes", 120)).dividedBy(2);

    List<Map<String, Long>> first = figuresWhenCalm(lab);
    causeFor(half, faults, lab);
    List<Map<String, Long>> middle = figuresWhenCalm(lab);
    causeFor(half, faults, lab);
    List<Map<String, Long>> last = figuresWhenCalm(lab);

    FleetPromises promises = new FleetPromises(fleet.ledger);
    assertThat(promises.bookedTwice()).as("booked twice").isEmpty();
    assertThat(promises.damages()).isEmpty();
    for (int i = 0; i < INSTANCES; i += 2) {
      assertHasNotGrown(first.get(i), middle.get(i), last.get(i));
      assertThat(fleet.ledger.shareOfFailedCalls(fleet.hosts.get(i).name())).isLessThan(0.1);
    }
  }

  private void causeFor(Duration time, FleetFaults faults, Lab lab) {
    long end = System.nanoTime() + time.toNanos();
    while (System.nanoTime() - end < 0) {
      Kind kind = KINDS.get(random.nextInt(KINDS.size()));
      if (!kind.endsProcess()
          || REPLACEABLE.stream().map(instances::get).allMatch(FleetMember::isReady)) {
        faults.cause(draw(kind));
        counts.merge(kind, 1, Integer::sum);
        lab.pass(Duration.ofSeconds(1));
      }
    }
  }

  /** One fault in ten lasts long enough for members to be declared dead. */
  private Event draw(Kind kind) {
    if (kind.endsProcess()) {
      return new Event(kind, REPLACEABLE.get(random.nextInt(REPLACEABLE.size())), 0);
    }
    int member = random.nextInt(kind == Kind.CUT || kind == Kind.REJECTION ? 1 : 0, INSTANCES);
    return new Event(kind, member, random.nextInt(10) == 0 ? 20 : random.nextInt(1, 5));
  }

  private static void assertHasNotGrown(
      Map<String, Long> first, Map<String, Long> middle, Map<String, Long> last) {
    for (String level : List.of("threads", "descriptors")) {
      assertThat(last.get(level)).as(level).isLessThanOrEqualTo(figure(first, level) + POOL_SLACK);
    }
    assertThat(last.get("heap"))
        .as("live heap")
        .isLessThanOrEqualTo(figure(middle, "heap") * 105 / 100);
    assertThat(last.get("ownSeries"))
        .as("series")
        .isLessThanOrEqualTo(figure(first, "ownSeries") + INSTANCES); // of gossip.problems
    assertThat(last.get("messagesOutOfOrder")).as("messages out of order").isZero();
    assertThat(last.get("messages")).as("messages").isGreaterThan(middle.get("messages"));
  }

  private static long figure(Map<String, Long> figures, String name) {
    return Objects.requireNonNull(figures.get(name), name);
  }

  private List<Map<String, Long>> figuresWhenCalm(Lab lab) {
    figures(); // waits until all are ready
    lab.pass(CALM);
    await().atMost(Duration.ofMinutes(2)).untilAsserted(this::assertAllAgree);
    List<Map<String, Long>> figures = figures();
    for (int reading = 1; reading < READINGS; reading++) {
      lab.pass(BETWEEN_READINGS);
      List<Map<String, Long>> later = figures();
      for (int i = 0; i < INSTANCES; i++) {
        keepLowerLevels(figures.get(i), later.get(i));
      }
    }
    System.out.println("After " + counts);
    figures.forEach(System.out::println);
    return figures;
  }

  private static void keepLowerLevels(Map<String, Long> figures, Map<String, Long> later) {
    if (figure(later, "threads") < figure(figures, "threads")) {
      figures.keySet().removeIf(name -> name.startsWith("threads:"));
      later.keySet().stream()
          .filter(name -> name.startsWith("threads:"))
          .forEach(kind -> figures.put(kind, figure(later, kind)));
    }
    LEVELS.forEach(level -> figures.merge(level, figure(later, level), Math::min));
  }

  private void assertAllAgree() {
    List<Map<String, Long>> all = figures();
    assertThat(all)
        .allSatisfy(each ->
            assertThat(each)
                .containsEntry("alive", (long) INSTANCES)
                .containsEntry("instances", (long) INSTANCES)
                .containsEntry("view", all.get(0).get("view"))
                .containsEntry("settings", all.get(0).get("settings")));
  }

  /** Asks all at the same moment, because the settings keep changing. */
  private List<Map<String, Long>> figures() {
    instances.forEach(FleetMember::pressEnter);
    return instances.stream().map(FleetMember::awaitFigures).toList();
  }
}
