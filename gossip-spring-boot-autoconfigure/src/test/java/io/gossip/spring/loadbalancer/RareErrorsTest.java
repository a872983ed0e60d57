package io.gossip.spring.loadbalancer;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.spring.loadbalancer.Fleet.Order;
import io.gossip.spring.loadbalancer.Fleet.Reply;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Errors in a small part of the calls, in virtual time. */
class RareErrorsTest {

  @ParameterizedTest
  @ValueSource(doubles = {0, 0.016})
  void instanceThatFailsOneKindOfRequestLosesMostOfItsCalls(double everywhere) {
    Fleet.play(
        3,
        fleet -> {
          fleet.orders =
              number ->
                  fleet.random.nextDouble() < everywhere
                      ? new Order(Reply.ERROR, null)
                      : Order.PLAIN;
          fleet.atRandom(60, 1200);
          fleet.first().replies =
              order -> fleet.random.nextInt(10) == 0 ? Reply.ERROR : order.reply();

          fleet.atRandom(60, 18_000);

          assertThat(fleet.first().calls).as("of its 6,000").isLessThan(2000);
        });
  }

  @ParameterizedTest
  @ValueSource(ints = {12, 30, 60})
  void requestThatFailsInStepWithTheTurnsTakesNoInstanceOut(int every) {
    Fleet.play(
        3,
        fleet -> {
          fleet.orders = number -> number % every == 0 ? new Order(Reply.ERROR, null) : Order.PLAIN;

          fleet.steadily(60, 6000);

          assertThat(fleet.whileAvoiding).isZero();
        });
  }
}
