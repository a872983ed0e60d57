package io.gossip.spring.loadbalancer;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.spring.loadbalancer.Fleet.Order;
import io.gossip.spring.loadbalancer.Fleet.Reply;
import io.gossip.spring.loadbalancer.calls.Call;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.BiPredicate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

/**
 * Sound instances in virtual time. Errors and waits belong to the request here, so a call fails
 * only if it would have failed anywhere.
 */
@ExtendWith(OutputCaptureExtension.class)
class HealthyFleetTest {

  private static final String SHARED_FAILURE = "so none of them is avoided";

  /** What a service does with its requests. */
  enum Work {
    MIXED,
    HEAVY_TAIL,
    LONG_POLLS,
    STREAMS,
    ERRORS,
    TIME_OUTS,
    NOT_FOUND,
    BROKEN_BODIES,
    ALL;

    Reply reply(SplittableRandom random) {
      double draw = random.nextDouble();
      return switch (this) {
        case MIXED ->
            Reply.after((draw < 0.8 ? 5 : draw < 0.98 ? 200 : 3000) * random.nextDouble(0.5, 2));
        case HEAVY_TAIL -> Reply.after(Math.min(50_000, 5 / Math.pow(1 - draw, 0.9)));
        case LONG_POLLS ->
            Reply.after(draw < 0.3 ? random.nextDouble(1, 30_000) : draw < 0.5 ? 30_000 : 10);
        case STREAMS -> Reply.after(draw < 0.01 ? 500_000 : 10);
        case ERRORS -> draw < 0.01 ? Reply.ERROR : Reply.QUICK;
        case TIME_OUTS -> draw < 0.01 ? new Reply(Call.End.BROKEN, 2000) : Reply.QUICK;
        case NOT_FOUND -> draw < 0.4 ? Reply.NOT_FOUND : Reply.QUICK;
        case BROKEN_BODIES ->
            draw < 0.02 ? Reply.breakingAfter(draw < 0.01 ? 1 : 30_000) : Reply.QUICK;
        case ALL -> List.of(values()).get(random.nextInt(values().length - 1)).reply(random);
      };
    }
  }

  @ParameterizedTest
  @EnumSource
  void noInstanceIsBlamedAndNoSessionMoves(Work work, CapturedOutput output) {
    for (double rate : List.of(1 / 60.0, 1.0, 20.0, 1000.0)) {
      for (int instances : List.of(2, 5)) {
        assertNoHarm(work, instances, rate, (int) Math.min(10_000, rate * 10 * 3600));
      }
    }
    assertThat(output).doesNotContain("WARN");
  }

  @Test
  void norInTwoHours(CapturedOutput output) {
    assertNoHarm(Work.ALL, 3, 20, 2 * 3600 * 20);
    assertThat(output).doesNotContain("WARN");
  }

  @Tag("slow")
  @ParameterizedTest
  @ValueSource(ints = {3, 50})
  void norInTwoHoursOfAThousandCallsASecond(int instances, CapturedOutput output) {
    assertNoHarm(Work.ALL, instances, 1000, 2 * 3600 * 1000);
    assertThat(output).doesNotContain("WARN");
  }

  private static void assertNoHarm(Work work, int instances, double rate, int calls) {
    Fleet fleet = new Fleet(Long.getLong("calls.seed", 1), instances);
    fleet.timeOut = Duration.ofHours(1);
    fleet.orders =
        number ->
            new Order(
                work.reply(fleet.random),
                number % 4 == 0 ? "s" + fleet.random.nextInt(instances) : null);
    fleet.atRandom(rate, calls);

    String where = instances + " instances at " + rate + " a second";
    assertThat(fleet.movedSessions).as(where).isZero();
    assertThat(fleet.whileBlaming).as(where).isZero();
    // The first slow calls have no precedent, and may look like a stop for a moment.
    assertThat(fleet.whileAvoiding).as(where).isLessThan(calls / 50);
    assertThat(fleet.servers)
        .as(where)
        .allSatisfy(
            server -> assertThat((double) server.calls * instances / calls).isBetween(0.85, 1.15));
  }

  @Test
  void equalInstancesTakeTheirTurnsExactly() {
    Fleet fleet = new Fleet(1, 4);
    fleet.steadily(100, 400);
    assertThat(fleet.servers).extracting(server -> server.calls).containsOnly(100);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 10, 50})
  void aSuddenBurstOfLongPollsIsSpreadEvenly(int quickOfHundred) {
    Fleet.play(
        3,
        fleet -> {
          fleet.timeOut = Duration.ofMinutes(1);
          fleet.warmUp();
          fleet.orders =
              number ->
                  fleet.random.nextInt(100) < quickOfHundred
                      ? Order.PLAIN
                      : new Order(Reply.after(30_000), null);
          fleet.steadily(3000, 600);
          assertThat(fleet.servers)
              .allSatisfy(server -> assertThat(server.calls).isBetween(170, 230));
        });
  }

  @Test
  void oneSlowCallProvesNothing() {
    Fleet fleet = new Fleet(1, 3);
    fleet.timeOut = Duration.ofMinutes(1);
    fleet.warmUp();
    fleet.orders = number -> new Order(Reply.after(number == 0 ? 50_000 : 10), null);
    fleet.steadily(0.1, 6);
    assertThat(fleet.whileAvoiding).isZero();
  }

  @ParameterizedTest
  @CsvSource({"2, 20", "3, 20", "3, 1000", "20, 1000"})
  void aSharedStallGivesOneLineAboutTheService(int instances, int rate, CapturedOutput output) {
    Fleet fleet = new Fleet(1, instances);
    fleet.atRandom(rate, 100 * instances);
    double end = fleet.seconds() + 20;
    fleet.orders = number -> fleet.seconds() < end ? new Order(Reply.NONE, null) : Order.PLAIN;
    fleet.atRandom(rate, 30 * rate);

    assertThat(fleet.whileBlaming).isZero();
    assertThat(fleet.whileAvoiding).isLessThan(rate);
    assertThat(fleet.table.quarantined()).isEmpty();
    assertThat(output.getAll()).containsOnlyOnce(SHARED_FAILURE).contains("Calls to stock fail");
  }

  @ParameterizedTest
  @CsvSource({"FAILED, 1", "FAILED, 2", "FAILED, 5", "REJECTED, 1", "REJECTED, 3"})
  void aRequestThatFailsEverywhereTakesOutNoInstance(Call.End end, int everyNth) {
    for (int instances : List.of(2, 3, 5, 10)) {
      Fleet.play(
          instances,
          fleet -> {
            fleet.steadily(20, 100 * instances);
            fleet.orders =
                number -> number % everyNth == 0 ? new Order(new Reply(end, 2), null) : Order.PLAIN;
            fleet.steadily(20, 2000);
            assertThat(fleet.whileAvoiding).as("%d instances", instances).isZero();
          });
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 3, 5})
  void norDoesOneThatAlwaysHasTheSameTurnWhileOthersAreUnderWay(int instances) {
    Fleet fleet = new Fleet(1, instances);
    fleet.steadily(200, 1000);
    fleet.orders =
        number ->
            new Order(
                new Reply(number % instances == 0 ? Call.End.FAILED : Call.End.ANSWERED, 20), null);
    fleet.steadily(200, 20_000);

    assertThat(fleet.whileAvoiding).isZero();
    assertThat(fleet.servers)
        .allSatisfy(server -> assertThat(server.calls * instances).isBetween(18_000, 22_000));
  }

  @ParameterizedTest
  @ValueSource(doubles = {0.1, 0.5, 0.9})
  void errorsThatAreCommonEverywhereTakeOutNoInstance(double share) {
    Fleet.play(
        4,
        fleet -> {
          fleet.orders =
              number ->
                  fleet.random.nextDouble() < share ? new Order(Reply.ERROR, null) : Order.PLAIN;
          fleet.atRandom(100, 20_000);
          assertThat(fleet.whileAvoiding).isZero();
        });
  }

  @ParameterizedTest
  @ValueSource(doubles = {0.01, 0.1, 0.5, 0.9, 1})
  void callsThatUsersGiveUpAreNoTrouble(double share, CapturedOutput output) {
    assertNoHarmFromCancelling((fleet, number) -> fleet.random.nextDouble() < share);
    assertThat(output).doesNotContain("WARN");
  }

  @Test
  void norAreThoseThatAlwaysHaveTheSameTurnOrComeInBursts() {
    assertNoHarmFromCancelling((fleet, number) -> number % fleet.servers.size() == 0);
    assertNoHarmFromCancelling((fleet, number) -> number % 2000 < 100);
  }

  private static void assertNoHarmFromCancelling(BiPredicate<Fleet, Integer> isCancelled) {
    Order usual = new Order(Reply.after(200), null);
    Order cancelled = new Order(new Reply(Call.End.CANCELLED, 150), null);
    for (int instances : List.of(2, 3, 10)) {
      Fleet.play(
          instances,
          fleet -> {
            fleet.orders = number -> usual;
            fleet.atRandom(20, 1000);
            fleet.orders = number -> isCancelled.test(fleet, number) ? cancelled : usual;
            fleet.atRandom(20, 5000);
            assertThat(fleet.whileAvoiding).as("%d instances", instances).isZero();
          });
    }
  }

  @Test
  void oneSessionWhoseRequestsAllFailDoesNotGetItsInstanceBlamed() {
    Fleet fleet = new Fleet(1, 3);
    fleet.warmUp();
    fleet.orders =
        number ->
            number % 10 == 0
                ? new Order(Reply.QUICK, "s" + fleet.random.nextInt(3))
                : new Order(Reply.ERROR, "s0");
    fleet.steadily(50, 10_000);

    assertThat(fleet.movedSessions).isZero();
    assertThat(fleet.whileBlaming).isZero();
  }

  @Test
  void norDoesItKeepOtherCallsFromItsInstance() {
    for (Reply bad :
        List.of(
            Reply.ERROR,
            Reply.NOT_FOUND,
            Reply.breakingAfter(20),
            new Reply(Call.End.BROKEN, 150),
            new Reply(Call.End.CANCELLED, 150))) {
      Fleet.play(
          2,
          fleet -> {
            fleet.warmUp();
            fleet.orders =
                number -> fleet.random.nextInt(3) == 0 ? new Order(bad, "s0") : Order.PLAIN;
            fleet.atRandom(60, 3000);

            assertThat(fleet.whileAvoiding).as("%s", bad).isZero();
          });
    }
  }

  @Test
  void ifMostInstancesFailNoneIsAvoided(CapturedOutput output) {
    Fleet fleet = new Fleet(1, 3);
    fleet.warmUp();
    fleet.first().always(Reply.ERROR);
    fleet.steadily(20, 100);
    fleet.servers.get(1).always(Reply.ERROR);
    fleet.steadily(20, 100);

    fleet.steadily(20, 300);
    assertThat(fleet.servers).extracting(server -> server.calls).containsOnly(100);
    assertThat(fleet.whileBlaming).isZero();
    assertThat(output.getAll()).containsOnlyOnce(SHARED_FAILURE);
  }
}
