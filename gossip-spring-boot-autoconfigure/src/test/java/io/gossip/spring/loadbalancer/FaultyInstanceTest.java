package io.gossip.spring.loadbalancer;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.spring.loadbalancer.Fleet.Order;
import io.gossip.spring.loadbalancer.Fleet.Reply;
import io.gossip.spring.loadbalancer.Fleet.Server;
import io.gossip.spring.loadbalancer.calls.Call;
import io.gossip.spring.loadbalancer.calls.Callee;
import io.gossip.spring.loadbalancer.calls.Rules;
import io.gossip.spring.loadbalancer.calls.Standing;
import io.gossip.spring.service.Avoidance;
import io.gossip.spring.service.GossipInstance;
import io.gossip.spring.service.Shares;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.cloud.client.loadbalancer.RetryableRequestContext;

/** How many calls fail in virtual time when an instance is faulty, and how it comes back. */
class FaultyInstanceTest {

  @ParameterizedTest
  @CsvSource({
    "FAILED, true, false, 12",
    "FAILED, false, false, 12",
    "FAILED, true, true, 12",
    "REJECTED, true, false, 16",
    "REJECTED, false, false, 20",
    "REJECTED, true, true, 16",
    "BROKEN, true, false, 12"
  })
  void anInstanceThatAnswersOnlyErrorsLosesItsCalls(
      Call.End end, boolean isWarm, boolean leastBusy, int most) {
    Fleet.play(
        3,
        fleet -> {
          if (leastBusy) {
            fleet.leastBusyFirst();
          }
          fleet.steadily(20, isWarm ? 120 : 0);
          fleet.first().always(new Reply(end, 0.5));
          fleet.steadily(20, 600);
          assertThat(fleet.failed).isBetween(1, most);
          assertThat(fleet.whileBlaming).isPositive();
        });
  }

  @ParameterizedTest
  @CsvSource({"FAILED, -1, 30", "ANSWERED, 0, 30", "REJECTED, -1, 44"})
  void aNewCallerSoonHasItsVerdictHoweverTheTurnsShift(Call.End end, int breakMillis, int calls) {
    for (int seed = 1; seed <= 200; seed++) {
      Fleet fleet = new Fleet(seed, 2);
      fleet.first().always(new Reply(end, 1, breakMillis));
      fleet.steadily(90, calls);
      assertThat(fleet.first().standing()).as("seed %d", seed).isEqualTo(Standing.QUARANTINED);
    }
  }

  @ParameterizedTest
  @CsvSource({"ERROR, 2, 30", "NONE, 2, 30", "NONE, 600, 6"})
  void aBrokenVersionLosesItsShareEvenWithMostInstancesAndGetsItBack(
      String fault, int timeOutSeconds, int most) {
    Fleet.play(
        1,
        fleet -> {
          List<Fleet.Server> canaries =
              List.of(fleet.add("service.version", "2"), fleet.add("service.version", "2"));
          fleet.shares = new Shares(Map.of("2", 10));
          fleet.timeOut = Duration.ofSeconds(timeOutSeconds);
          fleet.warmUp();
          canaries.forEach(each -> each.always(fault.equals("ERROR") ? Reply.ERROR : Reply.NONE));

          fleet.steadily(50, 1000);
          assertThat(fleet.failed).isBetween(1, most);

          canaries.forEach(each -> each.always(Reply.QUICK));
          fleet.steadily(50, 3000);
          fleet.steadily(50, 1000);
          assertThat(fleet.first().calls).isBetween(895, 905);
        });
  }

  @ParameterizedTest
  @CsvSource({"3, 1, 0.02", "2, 1, 20", "4, 2, 20", "10, 4, 1000", "200, 20, 1000"})
  void soDoUpToHalfOfTheInstancesAtAnyRate(int instances, int bad, double rate) {
    Fleet.play(
        instances,
        fleet -> {
          fleet.atRandom(rate, 40 * instances);
          fleet.servers.subList(0, bad).forEach(server -> server.always(Reply.ERROR));
          fleet.atRandom(rate, 200 * instances);
          assertThat(fleet.failed).isLessThanOrEqualTo(20 * bad);
        });
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 3})
  void theApplicationsRetryNeverGoesToTheInstanceThatHasJustFailed(int instances) {
    Fleet fleet = new Fleet(1, instances);
    List<Integer> failedCalls = new ArrayList<>();
    fleet.first().replies =
        order -> {
          failedCalls.add(fleet.calls);
          return Reply.ERROR;
        };
    fleet.inWorkers(1, Duration.ofSeconds(30));

    assertThat(failedCalls).isNotEmpty().noneMatch(call -> failedCalls.contains(call + 1));
  }

  @Test
  void springCloudsRetryGoesToTheOneInstanceThatWorks() {
    Fleet fleet = new Fleet(1, 3);
    fleet.retryElsewhere();
    fleet.servers.subList(0, 2).forEach(server -> server.always(Reply.ERROR));
    fleet.steadily(20, 100);
    var retry = new RetryableRequestContext(Stock.instance(fleet.first().member));

    assertThat(Stream.generate(() -> fleet.choose(retry).getInstanceId()).limit(6))
        .containsOnly(fleet.servers.get(2).id());
  }

  @Test
  void springCloudsRetryLeavesAnInstanceWithAGreatWeight() {
    Fleet fleet = new Fleet(1, 2);
    fleet.retryAmongWeighted();
    var retry = new RetryableRequestContext(Stock.instance(fleet.first().member));

    assertThat(Stream.generate(() -> fleet.choose(retry).getInstanceId()).limit(20))
        .containsOnly(fleet.servers.get(1).id());
  }

  @Test
  void aMemberThatHasLeftIsAvoidedInAnOutdatedListOfTheApplication() {
    Fleet fleet = new Fleet(1, 3);
    fleet.leaveOut(fleet.servers.get(2));
    fleet.warmUp();
    fleet.first().always(Reply.REFUSAL);
    fleet.remove(fleet.first());

    fleet.steadily(20, 400);
    assertThat(fleet.failed).isOne();
  }

  @Test
  void anInstanceThatFailsAThirdOfItsCallsLosesMostOfThem() {
    Fleet.play(
        3,
        fleet -> {
          fleet.warmUp();
          fleet.first().replies = order -> fleet.random.nextInt(3) == 0 ? Reply.ERROR : Reply.QUICK;
          fleet.steadily(20, 6000);
          assertThat(fleet.failed).as("of 667").isLessThan(80);
        });
  }

  @Test
  void anInstanceThatAnswersNothingIsAvoidedBeforeItsCallsTimeOut() {
    Fleet.play(
        3,
        fleet -> {
          fleet.warmUp();
          fleet.first().always(Reply.NONE);
          fleet.steadily(20, 600);
          assertThat(fleet.failed).isBetween(2, 8);
        });
  }

  @ParameterizedTest
  @CsvSource({"50, 5", "1000, 10"})
  void atAHighRateItLosesItsTurnsLongBeforeItsQuarantine(int silentMillis, int most) {
    Fleet.play(
        3,
        fleet -> {
          double stop = 2 + fleet.random.nextDouble();
          fleet.first().replies =
              order -> {
                double since = (fleet.seconds() - stop) * 1000;
                return since > 0 && since < silentMillis
                    ? new Reply(Call.End.BROKEN, silentMillis - since)
                    : Reply.QUICK;
              };
          fleet.steadily(500, 2500);
          assertThat(fleet.failed).isBetween(1, most);
        });
  }

  @Test
  void anErrorAfterALongWaitDoesNotBringTheInstanceBack() {
    Fleet.play(
        3,
        fleet -> {
          fleet.timeOut = Duration.ofMinutes(1);
          fleet.warmUp();
          fleet.first().always(new Reply(Call.End.FAILED, 30_000)); // its pool has no connection
          fleet.steadily(20, 6000);
          assertThat(fleet.failed).isBetween(2, 12);
        });
  }

  @Test
  void slowFirstAnswersDoNotDelayThat() {
    Fleet fleet = new Fleet(1, 3);
    fleet.orders = number -> new Order(Reply.after(1500), null);
    fleet.steadily(1000, 6);
    fleet.orders = number -> Order.PLAIN;
    fleet.warmUp();
    fleet.first().always(Reply.NONE);
    fleet.steadily(20, 600);
    assertThat(fleet.failed).isBetween(2, 7);
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 120})
  void aCallerWithOneWorkerWaitsForItLessAndLess(int callsBefore) {
    Fleet.play(
        3,
        fleet -> {
          fleet.steadily(20, callsBefore);
          fleet.first().always(Reply.NONE);
          fleet.inWorkers(1, Duration.ofSeconds(30));
          assertThat(fleet.failed).isBetween(1, 5);
        });
  }

  @Test
  void onlyOneWorkerAtATimeTriesIt() {
    Fleet.play(
        3,
        fleet -> {
          fleet.timeOut = Duration.ofSeconds(30);
          fleet.warmUp();
          List<Integer> underWayLater = new ArrayList<>();
          fleet.first().replies =
              order -> {
                if (fleet.seconds() > 60) {
                  underWayLater.add(fleet.first().underWay);
                }
                return Reply.NONE;
              };
          fleet.inWorkers(10, Duration.ofSeconds(200));
          assertThat(underWayLater).isNotEmpty().containsOnly(1);
        });
  }

  @ParameterizedTest
  @CsvSource({"20, 12", "500, 70"})
  void anInstanceThatLetsHalfOfItsCallsHangIsAvoided(int rate, int most) {
    Fleet.play(
        3,
        fleet -> {
          fleet.warmUp();
          fleet.first().replies = order -> fleet.first().calls % 2 == 0 ? Reply.NONE : Reply.QUICK;
          fleet.steadily(rate, 30 * rate);
          assertThat(fleet.failed).isBetween(1, most);
        });
  }

  @ParameterizedTest
  @CsvSource({"2, 0.01, 3000", "50, 0.01, 3000", "50, 0.3, 30000", "5, 1, 30000"})
  void aStopIsNoticedAmongRareSlowCallsAndLongPolls(double rate, double share, double millis) {
    Fleet.play(
        5,
        fleet -> {
          fleet.timeOut = Duration.ofHours(1);
          fleet.orders =
              number -> {
                double usual = fleet.random.nextDouble() < share ? millis : 10;
                return new Order(Reply.after(usual * fleet.random.nextDouble(0.7, 1)), null);
              };
          fleet.atRandom(rate, 5_000);
          fleet.atRandom(rate, 5_000);
          assertThat(fleet.whileAvoiding).isZero();

          fleet.first().always(Reply.NONE);
          fleet.atRandom(rate, 5_000);
          assertThat(fleet.failed).as("of 1000").isLessThan(100);
        });
  }

  @Test
  void callsThatTheCallerGivesUpLateCountAsTimeOuts() {
    Fleet.play(
        3,
        fleet -> {
          fleet.timeOut = Duration.ofMillis(250);
          fleet.endOfTimeOut = Call.End.CANCELLED;
          fleet.warmUp();
          fleet.first().always(Reply.NONE);
          fleet.steadily(20, 300);
          assertThat(fleet.failed).isBetween(1, 8);
        });
  }

  @ParameterizedTest
  @CsvSource({"0.15, 2000, 1", "1, 200, 1", "1, 200, 2"})
  void theyAlsoCountIfManyAnswersTakeAboutAsLong(double share, double millis, int everyNth) {
    Fleet.play(
        3,
        fleet -> {
          fleet.orders =
              number ->
                  new Order(Reply.after(fleet.random.nextDouble() < share ? millis : 10), null);
          fleet.steadily(20, 1500);
          fleet.timeOut = Duration.ofMillis(250);
          fleet.endOfTimeOut = Call.End.CANCELLED;
          fleet.orders = number -> new Order(Reply.after(200), null);
          fleet.first().replies =
              order -> fleet.first().calls % everyNth == 0 ? Reply.NONE : order.reply();
          fleet.steadily(20, 600);
          assertThat(fleet.failed).isBetween(1, 15);

          fleet.first().replies = Order::reply;
          fleet.steadily(20, 900);
          assertThat(fleet.table.quarantined()).isEmpty();
        });
  }

  @Test
  void eachFailedTrialDoublesTheTimeUpToALimit() {
    Fleet fleet = new Fleet(1, 3);
    fleet.warmUp();
    List<Double> times = new ArrayList<>();
    fleet.first().replies =
        order -> {
          times.add(fleet.seconds());
          return Reply.ERROR;
        };
    fleet.steadily(20, 20 * 100);

    List<Long> pauses = new ArrayList<>();
    for (int i = 1; i < times.size(); i++) {
      pauses.add(Math.round(times.get(i) - times.get(i - 1)));
    }
    assertThat(pauses).filteredOn(pause -> pause > 0).containsExactly(2L, 4L, 8L, 16L, 32L, 32L);
  }

  @Test
  void anInstanceThatRecoversGetsItsShareAgain() {
    Fleet.play(
        3,
        fleet -> {
          fleet.warmUp();
          fleet.first().always(Reply.ERROR);
          fleet.steadily(20, 1200);
          fleet.first().always(Reply.QUICK);
          fleet.steadily(20, 700);
          fleet.steadily(20, 300);
          assertThat(fleet.servers).extracting(server -> server.calls).containsOnly(100);
          assertThat(fleet.table.quarantined()).isEmpty();
        });
  }

  @Test
  void aQuarantineThatNoCallTriesDoesNotMakeMostInstancesLookBad() {
    Fleet fleet = new Fleet(1, 3);
    fleet.warmUp();
    fleet.first().always(Reply.ERROR);
    fleet.steadily(20, 30);
    fleet.leaveOut(fleet.first());
    fleet.steadily(20, 200);

    fleet.servers.get(1).always(Reply.ERROR);
    fleet.steadily(20, 600);
    assertThat(fleet.failed).isBetween(1, 12);
  }

  @ParameterizedTest
  @ValueSource(ints = {3, 35})
  void anInstanceIsAvoidedThatFailsWhileARecoveredPeerIsStillInQuarantine(int peersSeconds) {
    Fleet.play(
        3,
        fleet -> {
          fleet.warmUp();
          fleet.first().always(Reply.ERROR);
          fleet.steadily(30, 30 * peersSeconds);
          fleet.first().always(Reply.QUICK);
          fleet.servers.get(1).replies =
              order -> fleet.random.nextBoolean() ? Reply.ERROR : Reply.QUICK;

          fleet.steadily(30, 1800);
          assertThat(fleet.failed).as("of 300").isLessThan(60);
        });
  }

  @Test
  void anOutageThatHasEndedAtItsPeersDoesNotExcuseAnInstance() {
    Fleet.play(
        3,
        fleet -> {
          for (Server each : fleet.servers) {
            each.replies = order -> fleet.random.nextBoolean() ? Reply.ERROR : Reply.QUICK;
          }
          fleet.steadily(30, 3600);
          fleet.servers.subList(0, 2).forEach(each -> each.replies = Order::reply);

          fleet.steadily(30, 1800);
          assertThat(fleet.failed).as("of 300").isLessThan(60);
        });
  }

  @Test
  void oneThatDoesNotRecoverFromASharedOutageIsAvoidedThoughItsPeersHaveAFewErrors() {
    Fleet.play(
        3,
        fleet -> {
          fleet.orders =
              number -> fleet.random.nextInt(100) == 0 ? new Order(Reply.ERROR, null) : Order.PLAIN;
          fleet.steadily(200, 2000);
          for (Server each : fleet.servers) {
            each.replies = order -> fleet.random.nextBoolean() ? Reply.ERROR : Reply.QUICK;
            fleet.steadily(200, 1000);
          }
          fleet.servers.subList(0, 2).forEach(each -> each.replies = Order::reply);

          fleet.steadily(200, 12_000);
          assertThat(fleet.servers.get(2).calls).as("of 4000").isLessThan(1000);
        });
  }

  @Test
  void aPauseEndsWithTheFirstLateAnswer() {
    Fleet fleet = new Fleet(1, 3);
    fleet.warmUp();
    fleet.first().replies = order -> Reply.after(Math.max(10, (7 - fleet.seconds()) * 1000));
    fleet.steadily(20, 22);

    assertThat(fleet.whileAvoiding).isPositive();
    assertThat(fleet.first().standing()).isNull();
  }

  @Test
  void aSessionStaysWithAnInstanceThatIsAvoidedButNotWithOneThatRefuses() {
    Fleet fleet = new Fleet(1, 3);
    fleet.warmUp();
    Server first = fleet.first();
    first.always(Reply.ERROR);
    fleet.steadily(20, 30);
    assertThat(fleet.choices.whyAvoided(Objects.requireNonNull(GossipInstance.of(first.member))))
        .isEqualTo(Avoidance.QUARANTINED);

    fleet.orders = number -> new Order(Reply.QUICK, first.id());
    fleet.steadily(20, 10);
    assertThat(fleet.movedSessions).isZero();

    first.always(Reply.REFUSAL);
    fleet.steadily(20, 10);
    assertThat(fleet.movedSessions).isEqualTo(9);

    fleet.service.portIsOpen(first.member.identity());
    fleet.steadily(20, 1);
    assertThat(fleet.movedSessions).isZero();
  }

  @Test
  void theFailuresOfSessionsCountOnceAnotherCallHasFailed() {
    Fleet fleet = new Fleet(1, 3);
    fleet.warmUp();
    fleet.first().always(Reply.ERROR);
    fleet.steadily(20, 3);
    fleet.orders = number -> new Order(Reply.QUICK, "s" + number % 3);

    fleet.steadily(20, 21);

    assertThat(fleet.first().standing()).isEqualTo(Standing.QUARANTINED);
  }

  @Test
  void aSessionThatGoesOnFailingDoesNotKeepARecoveredInstanceInQuarantine() {
    Fleet.play(
        3,
        fleet -> {
          fleet.warmUp();
          fleet.first().always(Reply.ERROR);
          fleet.steadily(20, 30);
          fleet.first().replies = Order::reply;
          Order bad = new Order(new Reply(Call.End.FAILED, 80), fleet.first().id());
          fleet.orders = number -> number % 10 == 0 ? Order.PLAIN : bad;

          fleet.atRandom(50, 500);

          assertThat(fleet.first().standing()).isNull();
        });
  }

  @Test
  void aClosedPortThatOnlyAProxyCanReachIsTriedByACall() {
    Fleet fleet = new Fleet(1, 3);
    fleet.first().always(Reply.REFUSAL);
    fleet.steadily(20, 600);
    assertThat(fleet.failed).isOne();
    assertThat(fleet.first().standing()).isEqualTo(Standing.CLOSED);

    fleet.first().always(Reply.QUICK);
    fleet.steadily(20, 60);
    assertThat(fleet.first().standing()).isNull();
  }

  @ParameterizedTest
  @EnumSource(names = {"REFUSED", "BROKEN"})
  void aMemberThatReturnsAfterItsDeathIsCalledAtOnce(Call.End end) {
    Fleet fleet = new Fleet(1, 3);
    fleet.warmUp();
    Server cutOff = fleet.first();
    cutOff.always(new Reply(end, 1000));
    fleet.steadily(20, 400);
    fleet.remove(cutOff);
    fleet.steadily(20, 20);

    cutOff.always(Reply.QUICK);
    fleet.enter(cutOff);
    fleet.steadily(20, 30);
    assertThat(cutOff.calls).isBetween(9, 10);
  }

  @Test
  void aClosedPortIsCheckedAgainWhenItsServiceIsUsedAfterAPause() {
    Fleet fleet = new Fleet(1, 3);
    fleet.first().always(Reply.REFUSAL);
    fleet.steadily(20, 3);
    fleet.pass(Duration.ofSeconds(60));
    fleet.service.portIsClosed(fleet.first().member.identity(), true);
    fleet.pass(Duration.ofSeconds(10));
    assertThat(fleet.service.closed()).as("so the checks have ended").isEmpty();

    List<Callee> checked = new ArrayList<>();
    fleet.table.whenDoubted(checked::add);
    fleet.steadily(20, 10);
    assertThat(checked)
        .extracting(Callee::identity)
        .containsExactly(fleet.first().member.identity());
  }

  @Test
  void eachJudgementCanBeSwitchedOff() {
    Fleet ignoresErrors = new Fleet(1, 3, Rules.of(false, true, Duration.ofMillis(300), 8));
    ignoresErrors.first().always(Reply.ERROR);
    ignoresErrors.steadily(20, 600);
    assertThat(ignoresErrors.failed).isEqualTo(200);

    Fleet ignoresAll = new Fleet(1, 3, Rules.withoutFeedback(Duration.ZERO));
    ignoresAll.first().always(Reply.NONE);
    ignoresAll.servers.get(1).always(Reply.REFUSAL);
    ignoresAll.steadily(20, 600);
    assertThat(ignoresAll.failed).isEqualTo(400);
  }

  @ParameterizedTest
  @CsvSource({"300, 8, 3", "1000, 8, 8", "0, 8, 15"})
  void minWaitSetsWhenWaitingCallsCount(int minWait, double threshold, int expected) {
    Fleet fleet = new Fleet(1, 3, Rules.of(true, true, Duration.ofMillis(minWait), threshold));
    fleet.warmUp();
    fleet.first().always(Reply.NONE);
    fleet.steadily(20, 48);
    assertThat(fleet.failed).isBetween(expected - 1, expected + 1);
  }
}
