package io.gossip.spring.loadbalancer;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import io.gossip.spring.loadbalancer.Fleet.Order;
import io.gossip.spring.loadbalancer.Fleet.Reply;
import io.gossip.spring.loadbalancer.Fleet.Server;
import io.gossip.spring.loadbalancer.HealthyFleetTest.Work;
import io.gossip.spring.loadbalancer.calls.Call;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

/** A caller that prefers its zone, in virtual time. */
class ZoneSpillOverTest {

  @ParameterizedTest
  @CsvSource({"1, 4, 0, 12", "1, 4, 120, 12", "1, 1, 120, 12", "3, 3, 120, 40", "3, 3, 0, 60"})
  void callsLeaveAZoneWhoseInstancesFailAndReturn(int near, int far, int callsBefore, int most) {
    Fleet fleet = fleet(near, far);
    fleet.steadily(20, callsBefore);
    List<Server> zone = fleet.servers.subList(0, near);
    zone.forEach(server -> server.always(Reply.ERROR));
    fleet.steadily(20, 100 * near);
    assertThat(fleet.failed).isBetween(1, most);

    zone.forEach(server -> server.always(Reply.QUICK));
    fleet.steadily(20, 800);
    fleet.steadily(20, 100);
    assertThat(farCalls(fleet, near)).isZero();
  }

  @Test
  @ExtendWith(OutputCaptureExtension.class)
  void theLogSaysOnceThatCallsLeaveTheZoneAndHowToKeepThemThere(CapturedOutput output) {
    Logger log = (Logger) LoggerFactory.getLogger(InstanceChoice.class);
    log.setLevel(Level.INFO);
    try {
      Fleet zones = new Fleet(1, 1);
      zones.add("far");
      zones.preferZone();
      zones.warmUp();
      assertThat(output).doesNotContain("other zones");

      zones.first().always(Reply.ERROR);
      zones.steadily(20, 600);
      assertThat(output.getAll()).containsOnlyOnce("zone-spill-over=false");
    } finally {
      log.setLevel(null);
    }
  }

  @Test
  void theyStayWhileHalfOfItsInstancesWork() {
    Fleet fleet = fleet(2, 2);
    fleet.warmUp();
    fleet.first().always(Reply.ERROR);
    fleet.steadily(20, 600);
    assertThat(fleet.failed).isLessThanOrEqualTo(12);
    assertThat(farCalls(fleet, 2)).isZero();
  }

  @Test
  void anOverloadedZoneKeepsWhatItCanServe() {
    Fleet fleet = fleet(1, 4);
    Server only = fleet.first();
    only.replies = order -> only.inOneThread(20);
    fleet.warmUp();
    fleet.atRandom(150, 9000);
    assertThat(fleet.failed).isZero();
    assertThat(only.calls).as("it can serve 3000").isBetween(1500, 3050);
  }

  @ParameterizedTest
  @CsvSource({"1, 22, 10", "1, 27, 10", "2, 42, 10", "2, 55, 10", "2, 55, 80", "3, 80, 10"})
  void soDoesOneWhoseQueuesGrowSlowly(int near, int rate, int formerMillis) {
    Fleet fleet = fleet(near, near);
    fleet.orders =
        number -> new Order(Reply.after(formerMillis * fleet.random.nextExponential()), null);
    fleet.atRandom(rate, 1000);
    fleet.servers.forEach(server -> server.replies = order -> server.inOneThread(50));

    fleet.atRandom(rate, 300 * rate);
    assertThat(fleet.failed).isZero();

    fleet.steadily(10, 300);
    fleet.steadily(10, 100);
    assertThat(farCalls(fleet, near)).isZero();
  }

  @ParameterizedTest
  @CsvSource({"1, 30, 0", "1, 30, 30", "1, 30, 1000", "1, 50, 1000", "2, 60, 30", "2, 90, 1000"})
  void aZoneThatIsTooSmallIsNotOverloadedAgainAndAgain(int near, int rate, int callsBefore) {
    Fleet fleet = fleet(near, 2 * near);
    fleet.servers.forEach(server -> {
      double[] freeAt = new double[4]; // four workers; a call waits a second for one
      server.replies =
          order -> {
            Arrays.sort(freeAt);
            double wait = Math.max(0, freeAt[0] - fleet.seconds());
            if (wait > 1) {
              return new Reply(Call.End.FAILED, 1000);
            }
            freeAt[0] = fleet.seconds() + wait + 0.2;
            return Reply.after(1000 * wait + 200);
          };
    });
    fleet.steadily(5, callsBefore);
    fleet.steadily(rate, 30 * rate);
    fleet.steadily(rate, 600 * rate);
    assertThat(fleet.failed).isZero();

    fleet.steadily(10, 600);
    fleet.steadily(10, 100);
    assertThat(farCalls(fleet, near)).isZero();
  }

  @Test
  void soDoesOneWhoseQueuesHoldOnlySomeRequests() {
    Fleet fleet = fleet(2, 2);
    fleet.atRandom(80, 1000);
    fleet.servers.forEach(server ->
        server.replies =
            order -> fleet.random.nextInt(10) < 3 ? Reply.QUICK : server.inOneThread(50));

    fleet.atRandom(80, 16_000);
    assertThat(fleet.failed).isZero();
  }

  @Test
  void callsReturnToTheirZoneIfTheWholeServiceHasBecomeSlower() {
    Fleet fleet = fleet(2, 4);
    fleet.atRandom(50, 5000);
    fleet.orders = number -> new Order(Reply.after(fleet.random.nextDouble(200, 400)), null);
    fleet.atRandom(50, 3000);

    fleet.atRandom(50, 3000);
    assertThat(farCalls(fleet, 2)).isZero();
  }

  @Test
  void soTheyDoIfAThirdOfTheRequestsFailEverywhere() {
    Fleet fleet = fleet(2, 4);
    fleet.atRandom(50, 5000);
    fleet.orders =
        number -> fleet.random.nextInt(3) == 0 ? new Order(Reply.ERROR, null) : Order.PLAIN;
    fleet.atRandom(50, 3000);

    fleet.atRandom(50, 10_000);
    assertThat(farCalls(fleet, 2)).isLessThan(200);
  }

  @ParameterizedTest
  @CsvSource({"1, 140", "2, 280", "3, 420"})
  void aZoneThatRefusesTheCallsAboveItsLimitGetsHelp(int near, int rate) {
    Fleet fleet = fleet(near, near);
    fleet.servers.forEach(
        server -> server.replies = order -> server.underWay > 3 ? Reply.ERROR : Reply.after(30));
    fleet.warmUp();

    fleet.steadily(rate, 60 * rate);
    assertThat(fleet.failed).isLessThan(fleet.calls / 30);
  }

  @Test
  void aZoneThatAnswersNothingIsLeft() {
    Fleet fleet = fleet(1, 2);
    fleet.first().always(Reply.NONE);
    fleet.steadily(20, 600);
    assertThat(fleet.failed).isLessThanOrEqualTo(25);
  }

  @ParameterizedTest
  @EnumSource
  void aSoundZoneKeepsNearlyAllCalls(Work work) {
    for (int near : List.of(1, 3)) {
      Fleet fleet = fleet(near, 4);
      fleet.timeOut = Duration.ofHours(1);
      fleet.orders = number -> new Order(work.reply(fleet.random), null);
      fleet.atRandom(50, 5_000); // the first long polls look like a stop
      assertThat(fleet.whileBlaming).isZero();
      fleet.atRandom(50, 20_000);
      assertThat(fleet.whileBlaming).isZero();
      assertThat(farCalls(fleet, near)).as("%d in the zone", near).isLessThan(400);
    }
  }

  @ParameterizedTest
  @ValueSource(doubles = {0.15, 0.3, 0.5})
  void operationsThatHaveAlwaysBeenSlowDoNotCountAgainstIt(double share) {
    Fleet fleet = fleet(2, 2);
    fleet.orders =
        number -> new Order(Reply.after(fleet.random.nextDouble() < share ? 250 : 10), null);
    fleet.atRandom(50, 10_000);
    assertThat(farCalls(fleet, 2)).isLessThan(20);
  }

  private static Fleet fleet(int near, int far) {
    Fleet fleet = new Fleet(Long.getLong("calls.seed", 1), near);
    for (int i = 0; i < far; i++) {
      fleet.add("far");
    }
    fleet.preferZone();
    return fleet;
  }

  private static int farCalls(Fleet fleet, int near) {
    return fleet.servers.stream().skip(near).mapToInt(server -> server.calls).sum();
  }
}
