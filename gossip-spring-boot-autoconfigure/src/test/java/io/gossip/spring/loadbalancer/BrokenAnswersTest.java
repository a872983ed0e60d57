package io.gossip.spring.loadbalancer;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.spring.loadbalancer.Fleet.Order;
import io.gossip.spring.loadbalancer.Fleet.Reply;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Answers that break off after their headers, in virtual time. */
class BrokenAnswersTest {

  @ParameterizedTest
  @CsvSource({
    "1, 20, false, 12",
    "1, 20, true, 12",
    "1, 500, false, 12",
    "2000, 20, false, 25",
    "2000, 500, false, 450"
  })
  void anInstanceWhoseAnswersBreakOffLosesItsCalls(
      int millis, int rate, boolean leastBusy, int most) {
    Fleet.play(
        3,
        fleet -> {
          if (leastBusy) {
            fleet.leastBusyFirst();
          }
          fleet.warmUp();
          fleet.first().always(Reply.breakingAfter(millis));
          fleet.steadily(rate, 60 * rate);
          assertThat(fleet.failed).isBetween(1, most);
          assertThat(fleet.whileBlaming).isPositive();
        });
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2000})
  void itHasItsShareAgainWhenItsAnswersAreWhole(int millis) {
    Fleet fleet = new Fleet(1, 3);
    fleet.warmUp();
    fleet.first().always(Reply.breakingAfter(millis));
    fleet.steadily(20, 100);
    fleet.first().always(Reply.QUICK);
    fleet.steadily(20, 400);

    fleet.steadily(20, 300);
    assertThat(fleet.servers).extracting(server -> server.calls).containsOnly(100);
  }

  @ParameterizedTest
  @CsvSource({"1, 1", "1, 2", "1, 3", "1, 5", "2000, 1"})
  void aRequestWhoseAnswerBreaksOffEverywhereTakesOutNoInstance(int millis, int everyNth) {
    for (int instances : List.of(2, 3, 5, 10)) {
      Fleet.play(
          instances,
          fleet -> {
            fleet.steadily(20, 100 * instances);
            fleet.orders =
                number ->
                    number % everyNth == 0
                        ? new Order(Reply.breakingAfter(millis), null)
                        : Order.PLAIN;
            fleet.steadily(20, 2000);
            assertThat(fleet.whileAvoiding).as("%d instances", instances).isZero();
          });
    }
  }

  @Test
  void ifMostInstancesBreakOffNoneIsAvoided() {
    Fleet fleet = new Fleet(1, 3);
    fleet.warmUp();
    fleet.first().always(Reply.breakingAfter(1));
    fleet.steadily(20, 100);
    fleet.servers.get(1).always(Reply.breakingAfter(1));
    fleet.steadily(20, 100);

    fleet.steadily(20, 300);
    assertThat(fleet.whileAvoiding).isZero();
  }

  @Test
  void streamsOfOneInstanceThatBreakTogetherCountAsOne() {
    Fleet fleet = new Fleet(1, 3);
    fleet.warmUp();
    double end = fleet.seconds() + 20;
    fleet.orders = number -> new Order(Reply.breakingAfter(1000 * (end - fleet.seconds())), "s0");
    for (int i = 0; i < 50; i++) {
      fleet.call(() -> {});
      fleet.pass(Duration.ofMillis(100));
    }
    fleet.orders = number -> Order.PLAIN;

    fleet.steadily(20, 600);

    assertThat(fleet.failed).isEqualTo(50);
    assertThat(fleet.whileAvoiding).isZero();
  }
}
