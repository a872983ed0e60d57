package io.gossip.spring.loadbalancer;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.spring.loadbalancer.Fleet.Order;
import io.gossip.spring.loadbalancer.Fleet.Reply;
import io.gossip.spring.loadbalancer.calls.Call;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Jobs that repeat the same few requests, some of which fail at every instance. */
class RepeatingJobsTest {

  private static final Order FAILING = new Order(Reply.ERROR, null);
  private static final Order REJECTED = new Order(Reply.NOT_FOUND, null);

  /** What has become of an instance whose last calls broke just before the job. */
  enum Past {
    GONE,
    NOT_SELECTED,
    CLOSED,
    RECOVERED
  }

  @ParameterizedTest
  @EnumSource
  void aJobThatLooksUpAndThenCreatesTakesOutNoInstance(Past past) {
    for (Order bad : List.of(FAILING, REJECTED)) {
      assertThat(callsWhileAvoiding(past, 3, "10", bad)).isZero();
    }
  }

  @ParameterizedTest
  @EnumSource
  void noJobKeepsASoundInstanceOut(Past past) {
    IntSummaryStatistics calls = new IntSummaryStatistics();
    for (int instances = 3; instances <= 5; instances++) {
      for (String job : jobs()) {
        calls.accept(callsWhileAvoiding(past, instances, job, FAILING));
        calls.accept(callsWhileAvoiding(past, instances, job, REJECTED));
      }
    }
    // The first errors have no precedent, and may all meet one instance.
    assertThat(calls.getMax()).as("of 400; three quarantines last 280").isLessThan(280);
    assertThat(calls.getAverage()).as("of 400").isLessThan(4);
  }

  @Test
  void errorsThatAllInstancesHaveDoNotKeepARecoveredOneInQuarantine() {
    int late = 0;
    for (int seed = 1; seed <= 20; seed++) {
      Fleet fleet = new Fleet(seed, 3);
      fleet.orders = number -> fleet.random.nextInt(5) == 0 ? FAILING : Order.PLAIN;
      fleet.warmUp();
      fleet.first().always(Reply.ERROR);
      fleet.steadily(20, 20 * 100);

      fleet.first().replies = Order::reply;
      fleet.steadily(20, 20 * 70);
      late += fleet.table.quarantined().size();
    }
    assertThat(late).as("of 20, after two rounds of trials").isLessThan(6);
  }

  private static int callsWhileAvoiding(Past past, int instances, String job, Order bad) {
    Fleet fleet = fleetAfter(past, instances, Long.parseLong(job));
    fleet.orders = number -> job.charAt(number % job.length()) == '1' ? bad : Order.PLAIN;
    fleet.steadily(20, 400);
    return fleet.whileAvoiding;
  }

  /** Returns all jobs of up to six requests that begin with a bad one, which is written as 1. */
  private static List<String> jobs() {
    return IntStream.range(2, 64).mapToObj(Integer::toBinaryString).toList();
  }

  private static Fleet fleetAfter(Past past, int instances, long seed) {
    Fleet fleet = new Fleet(seed, instances);
    fleet.steadily(20, 100 * instances);
    Fleet.Server broken = fleet.first();
    broken.always(new Reply(Call.End.BROKEN, 20));
    fleet.steadily(1000, 2 * instances);
    switch (past) {
      case GONE -> fleet.remove(broken);
      case NOT_SELECTED -> fleet.leaveOut(broken);
      case CLOSED -> fleet.service.portIsClosed(broken.member.identity(), /* wasRefused= */ true);
      case RECOVERED -> broken.replies = Order::reply;
    }
    fleet.steadily(20, 40);
    return fleet;
  }
}
