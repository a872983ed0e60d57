package io.gossip.spring.loadbalancer;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.spring.loadbalancer.Fleet.Order;
import io.gossip.spring.loadbalancer.Fleet.Reply;
import io.gossip.spring.loadbalancer.calls.Call;
import java.util.Collections;
import java.util.PriorityQueue;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Instances that each refuse the calls above their limit, in virtual time. */
class RateLimitsTest {

  private static final int PER_SECOND = 100;
  private static final int SECONDS = 20;

  @ParameterizedTest
  @ValueSource(ints = {2, 3, 10})
  void inAPeakAndAfterItTheyServeNearlyAllCallsThatTheyHaveRoomFor(int instances) {
    Fleet.play(
        instances,
        fleet -> {
          limit(fleet);
          int room = instances * PER_SECOND * SECONDS;
          for (int excess : new int[] {room / 15, room / 5}) {
            call(fleet, room + excess);
            int inPeak = fleet.failed;
            call(fleet, room - room / 15);

            assertThat(inPeak + fleet.failed).isLessThan(excess + room / 50);
          }
        });
  }

  @Test
  void oneThatServesNothingIsStillAvoided() {
    Fleet.play(
        3,
        fleet -> {
          limit(fleet);
          call(fleet, 6400);

          fleet.first().always(Reply.ERROR);
          call(fleet, 600);

          assertThat(fleet.first().calls).isLessThan(30);
        });
  }

  @ParameterizedTest
  @ValueSource(ints = {7, 17, 25})
  void instancesThatBreakOneAfterTheOtherAreNotTakenForALimit(int seconds) {
    Fleet.play(
        3,
        fleet -> {
          fleet.atRandom(150, 1500);
          for (Fleet.Server each : fleet.servers) {
            each.always(Reply.ERROR);
            fleet.atRandom(150, 150 * seconds);
            assertThat(fleet.failed).isLessThan(30);

            each.replies = Order::reply;
            fleet.atRandom(150, 450);
          }
        });
  }

  @Test
  void briefErrorsDoNotKeepAnInstanceOutWhileItsPeerIsOverloaded() {
    Fleet.play(
        2,
        fleet -> {
          withTenWorkersEach(fleet);
          Function<Order, Reply> sound = fleet.first().replies;
          fleet.first().replies =
              order -> fleet.seconds() % 8 < 0.3 ? Reply.ERROR : sound.apply(order);

          fleet.atRandom(70, 4200);

          assertThat(fleet.failed).as("about 80 get the errors").isLessThan(150);
        });
  }

  @Test
  void fewErrorsAreNotTradedForMoreAtAnOverloadedPeer() {
    Fleet.play(
        2,
        fleet -> {
          withTenWorkersEach(fleet);
          Function<Order, Reply> sound = fleet.first().replies;
          fleet.first().replies =
              order -> fleet.random.nextInt(10) == 0 ? Reply.ERROR : sound.apply(order);

          fleet.atRandom(70, 8400);

          assertThat(fleet.failed).as("about 420 get the errors").isLessThan(550);
        });
  }

  @Test
  void anInstanceThatGoesOnFailingALittleDoesNotOverloadItsPeersAgainAndAgain() {
    Fleet.play(
        3,
        fleet -> {
          withTenWorkersEach(fleet);
          Function<Order, Reply> sound = fleet.first().replies;
          fleet.first().replies =
              order -> fleet.random.nextInt(7) == 0 ? Reply.ERROR : sound.apply(order);
          fleet.atRandom(120, 120 * 60);

          fleet.atRandom(120, 120 * 240);

          assertThat(fleet.whileAvoiding).as("the calls of 10 s").isLessThan(1200);
        });
  }

  /** Each serves 50 calls a second, and refuses a call that has waited for half a second. */
  private static void withTenWorkersEach(Fleet fleet) {
    for (Fleet.Server server : fleet.servers) {
      PriorityQueue<Double> freeAt = new PriorityQueue<>(Collections.nCopies(10, 0.0));
      server.replies =
          order -> {
            double wait = Math.max(0, freeAt.element() - fleet.seconds());
            if (wait > 0.5) {
              return new Reply(Call.End.FAILED, 500);
            }
            freeAt.remove();
            freeAt.add(fleet.seconds() + wait + 0.2);
            return Reply.after(1000 * wait + 200);
          };
    }
    fleet.atRandom(70, 1400);
  }

  private static void limit(Fleet fleet) {
    fleet.servers.forEach(each -> each.replies = limited(fleet));
    fleet.warmUp();
  }

  private static void call(Fleet fleet, int calls) {
    fleet.steadily((double) calls / SECONDS, calls);
  }

  /** Allows a number of calls in each second since the instance has started. */
  private static Function<Order, Reply> limited(Fleet fleet) {
    double offset = fleet.random.nextDouble();
    long[] second = {0};
    int[] calls = {0};
    return order -> {
      long now = (long) (fleet.seconds() + offset);
      calls[0] = now == second[0] ? calls[0] + 1 : 1;
      second[0] = now;
      return calls[0] > PER_SECOND ? Reply.ERROR : Reply.QUICK;
    };
  }
}
