package io.gossip.applications;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.gossip.applications.FleetFaults.Kind;
import io.gossip.applications.FleetPromises.Delay;
import io.gossip.applications.FleetSetup.Seeding;
import io.gossip.applications.Ledger.Life;
import io.gossip.applications.Ledger.Request;
import io.gossip.lab.Lab;
import io.gossip.lab.NetworkLab;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import org.awaitility.core.ConditionTimeoutException;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Plays random small fleets against the {@link FleetPromises}. {@code .ci/fleets} draws new ones.
 */
@NetworkLab
@Tag("fleets")
class FleetTest {

  /**
   * What a fleet has shown. The first two lists can have causes without the starter, such as a pool
   * that is full of calls to a host that has rebooted.
   */
  private record Outcome(
      FleetPromises promises,
      List<Request> brokenOff,
      List<Delay> notCalled,
      List<String> wrongLists,
      List<String> misrouted) {

    boolean needsControl() {
      return !brokenOff.isEmpty() || !notCalled.isEmpty();
    }
  }

  /** The calls before the first event, so that calls of each kind are under way. */
  private static final Duration WARM_UP = Duration.ofSeconds(8);

  /** The longest quarantine, a long call as its trial, and the time for a few more. */
  private static final Duration HEALING = Duration.ofSeconds(32 + 25 + 15);

  /** The time that is promised for the first calls to a new process. */
  private static final Duration FIRST_CALLS = Duration.ofSeconds(15);

  /**
   * With a static list, a new process is called at once unless the client is stuck. That ends at a
   * timeout, so a control whose process starts more slowly shows less of it.
   */
  private static final Duration FIRST_PLAIN_CALLS = Duration.ofSeconds(5);

  /** The time for the calls that the last event has met. */
  private static final Duration LAST_CALLS = Duration.ofSeconds(35);

  /** The first minute of a member, 10 s in which others return, and the time for a join. */
  private static final Duration LISTS = Duration.ofSeconds(60 + 10 + 15);

  static LongStream seeds() {
    long first = Long.getLong("fleets.first", 1);
    return LongStream.range(first, first + Long.getLong("fleets.count", 8));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("seeds")
  @Timeout(value = 15, unit = TimeUnit.MINUTES)
  void aRandomFleetKeepsThePromises(long seed, Lab lab) {
    FleetPlan plan = FleetPlan.draw(seed);
    Outcome outcome =
        play(plan, fleet(lab, "host", plan, plan.setup()), plan.routing(), List.of(), FIRST_CALLS);
    Outcome anyway = outcome.needsControl() ? playPlain(plan, lab) : outcome;

    List<String> broken = new ArrayList<>();
    note(broken, "booked twice", outcome.promises.bookedTwice());
    note(broken, "failed in good order", outcome.promises.failedInGoodOrder(plan.poolSize()));
    List<Request> brokenOff = without(outcome.brokenOff, anyway.brokenOff, call -> call.work);
    note(broken, "broken off in vain", beyond(brokenOff, anyway.promises.failedByThemselves()));
    note(broken, "damaged", outcome.promises.damages());
    note(
        broken,
        "not called",
        outcome.notCalled.stream()
            .filter(delay -> anyway.notCalled.stream().noneMatch(plain -> explains(plain, delay)))
            .toList());
    note(broken, "refused while draining", outcome.promises.refusedWhileDraining());
    note(broken, "at the wrong service", outcome.promises.atWrongService());
    note(broken, "wrong lists", outcome.wrongLists);
    note(broken, "in a foreign lane", outcome.promises.inForeignLane());
    note(broken, "misrouted", outcome.misrouted);
    System.out.println("Fleet " + seed + (broken.isEmpty() ? " passed" : " FAILED: " + broken));
    assertThat(broken).as("%s", plan).isEmpty();
  }

  /** Plays the same fleet with plain Spring Cloud, where other calls meet the same events. */
  private static Outcome playPlain(FleetPlan plan, Lab lab) {
    Fleet plain = fleet(lab, "plain", plan, plan.setup().withoutAnswering());
    List<String> arguments = new ArrayList<>(List.of("--gossip.enabled=false"));
    for (int i = 0; i < plain.hosts.size() - 1; i++) {
      arguments.add(
          "--spring.cloud.discovery.client.simple.instances.stock[%d].uri=http://%s:8080"
              .formatted(i, plain.hosts.get(i + 1).address()));
    }
    return play(plan, plain, FleetRouting.NONE, arguments, FIRST_PLAIN_CALLS);
  }

  private static Fleet fleet(Lab lab, String name, FleetPlan plan, FleetSetup setup) {
    return new Fleet(lab, name, setup, plan.instances() + 1, plan.spareHosts());
  }

  private static Outcome play(
      FleetPlan plan,
      Fleet fleet,
      FleetRouting routing,
      List<String> arguments,
      Duration firstCalls) {
    try (fleet) {
      FleetPromises promises = new FleetPromises(fleet.ledger);
      start(plan, fleet, routing, arguments);
      assertThat(after(HEALING, () -> promises.notCalledSince(0)))
          .as("never called in %s", plan)
          .isEmpty();
      if (routing.percent() > 0) {
        assertThat(fleet.outsider.share(fleet.members.get(1).host, routing.percent()))
            .contains("\"heldByOthers\":true");
      }
      fleet.lab.pass(WARM_UP);
      long calmSince = causeEvents(plan, fleet);
      List<String> wrongLists = after(LISTS, () -> wrongLists(fleet));
      after(LAST_CALLS, () -> promises.underWaySince(calmSince));
      List<Delay> notCalled = new ArrayList<>();
      after(HEALING, () -> promises.notCalledSince(calmSince))
          .forEach(life -> notCalled.add(Delay.endless(life)));
      notCalled.addAll(promises.newButNotCalled(firstCalls));
      List<String> misrouted = after(HEALING, () -> promises.misroutedSince(calmSince, routing));
      fleet.ledger.close();
      return new Outcome(
          promises, promises.brokenOff(plan.ownTimeout()), notCalled, wrongLists, misrouted);
    }
  }

  private static void start(
      FleetPlan plan, Fleet fleet, FleetRouting routing, List<String> arguments) {
    Runnable startAll =
        () -> {
          fleet.start(Fleet.CALLER, plus(FleetPrograms.caller(plan), arguments));
          for (int i = 1; i <= plan.instances(); i++) {
            List<String> stock =
                i == 1 && routing.percent() > 0
                    ? FleetPrograms.stockWithShares(fleet.setup, i)
                    : FleetPrograms.stock(fleet.setup, i);
            fleet.start(Fleet.STOCK, plus(plus(stock, routing.arguments(i)), arguments));
          }
          if (routing.hasLane()) {
            fleet.start(
                fleet.lab.host("lane"),
                Fleet.LANE,
                FleetPrograms.stock(fleet.setup, plan.instances() + 1));
          }
          fleet.members.forEach(FleetMember::awaitReady);
        };
    if (fleet.setup.seeding() == Seeding.STALLED_TABLE) {
      fleet.database().stall();
      startAll.run();
      fleet.ledger.during(Kind.STALL, "database", fleet.database()::failOver);
    } else {
      startAll.run();
    }
    beginCalls(plan, fleet);
  }

  private static void beginCalls(FleetPlan plan, Fleet fleet) {
    if (plan.instances() > 0) {
      fleet.members.get(0).pressEnter();
    }
  }

  /** Returns the moment at which the last one was over. */
  private static long causeEvents(FleetPlan plan, Fleet fleet) {
    FleetFaults faults = new FleetFaults(fleet);
    long calmSince = 0;
    for (FleetPlan.Step step : plan.steps()) {
      Life caller = fleet.members.get(0).life();
      faults.cause(step.event());
      calmSince = System.currentTimeMillis();
      fleet.running().forEach(FleetMember::awaitReady);
      if (!fleet.members.get(0).life().equals(caller)) {
        beginCalls(plan, fleet);
      }
      fleet.lab.pass(Duration.ofSeconds(step.calmSeconds()));
    }
    return calmSince;
  }

  /** Every port answers. */
  private static List<String> wrongLists(Fleet fleet) {
    List<FleetMember> members =
        fleet.running().stream()
            .filter(each -> !Set.of(Fleet.STAGING, Fleet.LANE).contains(each.service()))
            .toList();
    List<Life> running = members.stream().map(FleetMember::life).toList();
    return members.stream()
        .filter(FleetMember::answersOutsiders)
        .flatMap(member ->
            fleet
                .outsider
                .wrongLists(member.host, running, fleet.ledger.dampedBy(member.life()))
                .stream())
        .toList();
  }

  /** A client that is stuck without the starter explains as long a delay, and the promised one. */
  private static boolean explains(Delay plain, Delay delay) {
    return hostNumber(plain.life()) == hostNumber(delay.life())
        && (!plain.hasEnded() || delay.millis() <= plain.millis() + FIRST_CALLS.toMillis());
  }

  private static char hostNumber(Life life) {
    return life.host.charAt(life.host.length() - 1);
  }

  /**
   * Some clients break their own calls at any time, and so by chance also during a fault. Each such
   * failure of the control excuses one with the same text.
   */
  private static List<Request> beyond(List<Request> failures, List<Request> ofControl) {
    List<String> excuses = new ArrayList<>();
    ofControl.forEach(call -> excuses.add(kindOfFailure(call)));
    List<Request> rest = new ArrayList<>(failures);
    rest.removeIf(call -> excuses.remove(kindOfFailure(call)));
    return rest;
  }

  private static String kindOfFailure(Request call) {
    return String.valueOf(call.failure).replaceAll("[0-9]+", "");
  }

  /** Returns the cases of which the control has none of the same kind. */
  private static <T> List<T> without(
      List<T> cases, List<T> ofControl, Function<T, @Nullable Object> kind) {
    List<@Nullable Object> known = ofControl.stream().map(kind).toList();
    return cases.stream().filter(each -> !known.contains(kind.apply(each))).toList();
  }

  /** Waits until a list is empty, at most for this time, and returns it. */
  private static <T> List<T> after(Duration most, Supplier<List<T>> list) {
    try {
      return await()
          .pollDelay(Duration.ZERO)
          .pollInterval(Duration.ofSeconds(2))
          .pollInSameThread()
          .atMost(most)
          .until(list::get, List::isEmpty);
    } catch (ConditionTimeoutException e) {
      return list.get();
    }
  }

  private static void note(List<String> broken, String what, List<?> cases) {
    if (!cases.isEmpty()) {
      broken.add(what + ": " + cases.size() + ", such as " + cases.get(0));
    }
  }

  private static List<String> plus(List<String> command, List<String> arguments) {
    List<String> all = new ArrayList<>(command);
    all.addAll(arguments);
    return all;
  }
}
