package io.gossip.spring.loadbalancer;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.spring.loadbalancer.Fleet.Order;
import io.gossip.spring.loadbalancer.Fleet.Reply;
import io.gossip.spring.loadbalancer.calls.Call;
import java.util.IntSummaryStatistics;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Some requests begin to time out, or to be given up, at all instances. */
class SharedTimeOutsTest {

  private static final int RATE = 34;
  private static final Order USUAL = new Order(Reply.after(300), null);

  @ParameterizedTest
  @CsvSource({"2, 0.12, CANCELLED", "2, 0.3, BROKEN", "3, 0.3, CANCELLED", "5, 0.3, BROKEN"})
  void theFirstInstanceToShowItLosesLessThanOneQuarantineOnAverage(
      int instances, double share, Call.End end) {
    IntSummaryStatistics avoiding = new IntSummaryStatistics();
    for (int seed = 1; seed <= 40; seed++) {
      Fleet fleet = new Fleet(seed, instances);
      beginTimeOuts(fleet, share, end);
      fleet.steadily(RATE, 25 * RATE);
      avoiding.accept(fleet.whileAvoiding);
    }

    assertThat(avoiding.getAverage()).as("one for timeouts lasts 4 s").isLessThan(4 * RATE);
  }

  @ParameterizedTest
  @ValueSource(doubles = {0.03, 0.12})
  void anInstanceThatAnswersNothingStaysAvoided(double share) {
    Fleet.play(
        3,
        fleet -> {
          beginTimeOuts(fleet, share, Call.End.BROKEN);
          fleet.first().always(Reply.NONE);
          fleet.steadily(RATE, 10 * RATE);

          fleet.steadily(RATE, 120 * RATE);

          assertThat(fleet.first().calls).isLessThan(fleet.calls / 50);
        });
  }

  private static void beginTimeOuts(Fleet fleet, double share, Call.End end) {
    fleet.orders = number -> USUAL;
    fleet.steadily(RATE, 400);
    fleet.orders =
        number ->
            fleet.random.nextDouble() < share
                ? new Order(new Reply(end, fleet.random.nextDouble(50, 2000)), null)
                : USUAL;
  }
}
