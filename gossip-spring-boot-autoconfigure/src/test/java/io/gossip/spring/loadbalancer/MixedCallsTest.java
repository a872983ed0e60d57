package io.gossip.spring.loadbalancer;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.spring.loadbalancer.Fleet.Order;
import io.gossip.spring.loadbalancer.Fleet.Reply;
import io.gossip.spring.loadbalancer.Fleet.Server;
import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Least-busy with a service that has quick calls, and some that take seconds. */
class MixedCallsTest {

  private static final int CALLS = 10_000;

  @ParameterizedTest
  @CsvSource({"3, 53, 8", "5, 300, 22", "2, 20, 5"})
  void fewerCallsFindAllWorkersBusyThanWithRoundRobin(int instances, int rate, int workers) {
    Fleet.play(
        instances,
        fleet -> {
          mixCalls(fleet);
          int inTurn = callsWithoutAWorker(fleet, rate, workers);
          fleet.leastBusyFirst();

          assertThat(callsWithoutAWorker(fleet, rate, workers)).isLessThan(inTurn);
        });
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 50, 500})
  void anInstanceThatIsTenTimesSlowerGetsLessThanHalfOfItsShare(int rate) {
    Fleet.play(
        5,
        fleet -> {
          mixCalls(fleet);
          fleet.leastBusyFirst();
          fleet.atRandom(rate, 1_000);

          fleet.first().replies = order -> Reply.after(10 * order.reply().millis());
          fleet.atRandom(rate, CALLS);

          assertThat(fleet.first().calls).isLessThan(CALLS / 10);
        });
  }

  private static void mixCalls(Fleet fleet) {
    fleet.timeOut = Duration.ofMinutes(1);
    fleet.orders =
        number -> {
          boolean isLong = fleet.random.nextInt(100) < 15;
          return new Order(Reply.after(isLong ? fleet.random.nextInt(500, 3_000) : 25), null);
        };
  }

  private static int callsWithoutAWorker(Fleet fleet, int rate, int workers) {
    int[] count = {0};
    for (Server server : fleet.servers) {
      server.replies =
          order -> {
            count[0] += server.underWay > workers ? 1 : 0;
            return order.reply();
          };
    }
    fleet.atRandom(rate, CALLS);
    return count[0];
  }
}
