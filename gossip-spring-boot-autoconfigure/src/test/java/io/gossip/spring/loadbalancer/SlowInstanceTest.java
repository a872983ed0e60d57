package io.gossip.spring.loadbalancer;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.spring.loadbalancer.Fleet.Reply;
import io.gossip.spring.loadbalancer.Fleet.Server;
import io.gossip.spring.loadbalancer.calls.Rules;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** New and overloaded instances in virtual time. */
class SlowInstanceTest {

  @Test
  void aColdNewcomerFailsNoCall() {
    Fleet fleet = new Fleet(1, 2);
    fleet.warmUp();
    makeCold(fleet, fleet.add("near"));
    fleet.steadily(20, 600);
    assertThat(fleet.failed).isZero();
  }

  @Test
  void norDoesOneThatTheCallerTakesForOld() {
    Fleet fleet = new Fleet(1, 3);
    fleet.warmUp();
    makeCold(fleet, fleet.first());
    fleet.steadily(20, 600);
    assertThat(fleet.failed).isZero();
  }

  @Test
  void bothCanBeSwitchedOff() {
    Fleet fleet = new Fleet(1, 2, Rules.withoutFeedback(Duration.ZERO));
    fleet.warmUp();
    makeCold(fleet, fleet.add("near"));
    fleet.steadily(20, 600);
    assertThat(fleet.failed).isPositive();

    Fleet overloaded = new Fleet(1, 3, Rules.of(true, false, Duration.ofMillis(300), 8));
    overloaded.warmUp();
    overloaded.first().always(Reply.after(250));
    overloaded.steadily(100, 600);
    assertThat(overloaded.first().calls).isEqualTo(200);
  }

  @Test
  void theShareOfASlowNewcomerRisesUntilItIsFull() {
    Fleet fleet = new Fleet(1, 2);
    fleet.warmUp();
    Server newcomer = fleet.add("near");
    newcomer.always(Reply.after(90));
    List<Integer> calls = new ArrayList<>();
    for (int i = 0; i < 5; i++) {
      fleet.steadily(10, 150);
      calls.add(newcomer.calls);
    }
    assertThat(calls.get(0)).isBetween(20, 35);
    assertThat(calls.get(3)).isGreaterThan(calls.get(0) + 10);
    assertThat(calls.get(4)).isEqualTo(50);
  }

  @Test
  void aWarmNewcomerHasItsShareAtOnce() {
    Fleet fleet = new Fleet(1, 2);
    fleet.warmUp();
    fleet.add("near");
    fleet.steadily(20, 60);
    assertThat(fleet.servers).extracting(server -> server.calls).containsOnly(20);
  }

  @Test
  void callsThatHungInAPartitionDoNotMakeTheReturnedInstanceLookCold() {
    Fleet fleet = new Fleet(1, 3);
    fleet.timeOut = Duration.ofMinutes(1);
    fleet.warmUp();
    Server parted = fleet.first();
    parted.always(Reply.after(15_000));
    callSteadily(fleet, 6);
    fleet.remove(parted);
    callSteadily(fleet, 240);
    parted.always(Reply.QUICK);
    fleet.enter(parted);

    fleet.steadily(20, 300); // the old calls are answered meanwhile

    assertThat(fleet.servers).extracting(server -> server.calls).containsOnly(100);
  }

  @Test
  void ifAllAreNewTheyShareEqually() {
    Fleet fleet = new Fleet(1, 3);
    fleet.warmUp();
    List.copyOf(fleet.servers).forEach(fleet::remove);
    for (int millis : List.of(20, 90, 200)) {
      fleet.add("near").always(Reply.after(millis));
    }
    fleet.steadily(10, 300);
    assertThat(fleet.servers).extracting(server -> server.calls).containsOnly(100);
  }

  @Test
  void anInstanceWithAQueueTakesOnlyWhatItCanServe() {
    Fleet fleet = new Fleet(1, 3);
    fleet.warmUp();
    Server weak = fleet.first();
    weak.replies = order -> weak.inOneThread(50);
    fleet.atRandom(150, 9000);
    assertThat(fleet.failed).isZero();
    assertThat(weak.calls).as("it can serve 1200").isBetween(600, 1250);
  }

  /** Makes 20 calls a second, and does not wait for their end. */
  private static void callSteadily(Fleet fleet, int count) {
    for (int i = 0; i < count; i++) {
      fleet.call(() -> {});
      fleet.pass(Duration.ofMillis(50));
    }
  }

  /** It has one thread, and its time falls from 300 ms to 10 ms in 20 s. */
  private static void makeCold(Fleet fleet, Server server) {
    double since = fleet.seconds();
    server.replies =
        order -> server.inOneThread(Math.max(10, 300 - 14.5 * (fleet.seconds() - since)));
  }
}
