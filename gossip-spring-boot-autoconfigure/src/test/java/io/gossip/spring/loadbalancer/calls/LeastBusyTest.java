package io.gossip.spring.loadbalancer.calls;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.spring.loadbalancer.calls.Traffic.Server;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.DoubleSupplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The invariants of least-busy, each with several seeds; more with {@code -Dcalls.seeds}. */
class LeastBusyTest {

  @ParameterizedTest
  @CsvSource({
    "0.2, false",
    "5, false",
    "200, false",
    "20000, false",
    "0.2, true",
    "5, true",
    "200, true",
    "20000, true"
  })
  void anInstanceThatIsTenTimesSlowerGetsAtMostThreePercent(double rate, boolean scattered) {
    simulate(traffic -> {
      DoubleSupplier usual = () -> scattered ? 10 * traffic.random.nextExponential() : 10;
      traffic.servers.forEach(server -> server.millis = usual);
      traffic.atRate(rate, 500);
      traffic.first().millis = () -> 10 * usual.getAsDouble();
      traffic.atRate(rate, 8_000);
      assertOnlyTheFirstIsAvoided(traffic);
    });
  }

  @Test
  void soDoesOneThatSlowsDownSoonAfterAColdStartOfAll() {
    simulate(traffic -> {
      traffic.servers.forEach(server -> server.millis = () -> 3_000);
      traffic.atRate(25, 80);
      traffic.servers.forEach(server -> server.millis = () -> 30);
      traffic.atRate(25, 120);
      traffic.first().millis = () -> 300;
      traffic.atRate(25, 100);
      traffic.atRate(25, 400);
      assertOnlyTheFirstIsAvoided(traffic);
    });
  }

  @Test
  void anInstanceWhoseStreamsLastLongerGetsFewerOfThem() {
    simulate(traffic -> {
      traffic.servers.forEach(server -> server.bodyMillis = 1000);
      traffic.first().bodyMillis = 3000;
      traffic.atRate(60, 3000);
      assertThat(traffic.first().mostBodies).as("36 on average with an equal share").isLessThan(28);
    });
  }

  @Test
  void quickErrorsAttractNoCallsFromInstancesWithStreams() {
    simulate(traffic -> {
      traffic.servers.stream().skip(1).forEach(server -> server.bodyMillis = 10_000);
      traffic.first().end = () -> Call.End.FAILED;
      traffic.atRate(60, 3000);
      assertThat(traffic.share(traffic.first())).isLessThan(0.05);
    });
  }

  @ParameterizedTest
  @CsvSource({"1, 300", "8, 500", "64, 3000", "512, 20000"})
  void soDoesOneThatIsSlowFromTheFirstCall(int threads, int calls) {
    simulate(traffic -> {
      traffic.first().millis = () -> 100;
      traffic.inThreads(threads, calls);
      assertOnlyTheFirstIsAvoided(traffic);
    });
  }

  @ParameterizedTest
  @CsvSource({"1, FAILED, 0.1", "256, FAILED, 0.1", "1, CANCELLED, 100"})
  void soDoesOneThatFailsAtOnceOrWhoseCallersGiveUp(int threads, Call.End end, double millis) {
    simulate(traffic -> {
      traffic.first().millis = () -> millis;
      traffic.first().end = () -> end;
      traffic.inThreads(threads, 5_000);
      assertOnlyTheFirstIsAvoided(traffic);
    });
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 500})
  void anInstanceThatRecoversGetsItsShareAgain(int rate) {
    simulate(traffic -> {
      traffic.first().millis = () -> 1_000;
      traffic.atRate(rate, 1_000);
      traffic.first().millis = () -> 10;
      traffic.atRate(rate, 300 + 2 * rate);
      traffic.atRate(rate, 1_000);
      assertThat(traffic.share(traffic.first())).isBetween(0.15, 0.25);
    });
  }

  @Test
  void instancesThatAreAboutEqualShareEvenly() {
    simulate(traffic -> {
      traffic.first().millis = () -> 13;
      traffic.inThreads(1, 1_000);
      assertThat(traffic.servers)
          .allSatisfy(server -> assertThat(traffic.share(server)).isBetween(0.15, 0.25));
    });
  }

  @Test
  void anInstanceThatIsTwiceAsSlowGetsCallsToWarmUp() {
    simulate(traffic -> {
      traffic.first().millis = () -> 20;
      traffic.inThreads(1, 1_000);
      assertThat(traffic.share(traffic.first())).isBetween(0.05, 0.1);
    });
  }

  @Test
  void aNewcomerWithASlowFirstAnswerIsNeitherFloodedNorStarved() {
    simulate(traffic -> {
      traffic.atRate(100, 200);
      Server newcomer = traffic.add();
      newcomer.millis = () -> newcomer.calls == 1 ? 200 : 10;
      traffic.inThreads(1, 300);
      assertThat(traffic.share(newcomer)).isBetween(0.09, 0.25);
    });
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 8, 200})
  void weightsHold(int threads) {
    simulate(traffic -> {
      traffic.servers.addAll(Collections.nCopies(15, traffic.first()));
      traffic.inThreads(threads, 2_000);
      assertThat(traffic.share(traffic.first())).isBetween(0.75, 0.87);
    });
  }

  @ParameterizedTest
  @ValueSource(ints = {8, 200})
  void weightsHoldWithAMixOfQuickAndLongCalls(int threads) {
    simulate(traffic -> {
      DoubleSupplier mixed = () -> traffic.random.nextInt(7) == 0 ? 2_000 : 25;
      traffic.servers.forEach(server -> server.millis = mixed);
      traffic.servers.addAll(Collections.nCopies(15, traffic.first()));
      traffic.inThreads(threads, 10_000);
      assertThat(traffic.share(traffic.first())).isBetween(0.7, 0.87);
    });
  }

  @Test
  void announcedLoadWeighsOnlyInstancesThatWereNotCalledLately() {
    simulate(traffic -> {
      traffic.inThreads(1, 100);
      traffic.servers.forEach(server -> server.load = 0.1);
      traffic.first().load = 0.9;
      traffic.inThreads(1, 1_000);
      assertThat(traffic.share(traffic.first())).isGreaterThan(0.15);
      traffic.pass(Duration.ofSeconds(10));
      assertThat(
              Stream.generate(traffic::choose).limit(1_000).filter(traffic.first()::equals).count())
          .isBetween(1L, 30L);
    });
  }

  @Test
  void countsReturnToZeroHoweverCallsEnd() {
    simulate(traffic -> {
      for (Server server : traffic.servers) {
        server.end =
            () ->
                traffic.random.nextInt(4) == 0
                    ? null
                    : List.of(Call.End.values())
                        .get(traffic.random.nextInt(Call.End.values().length));
      }
      traffic.atRate(100, 1_000);
      traffic.pass(InstanceTable.LONGEST_CALL);
      assertThat(traffic.described())
          .hasSize(5)
          .allMatch(each -> each.underWay() == 0 && each.forgotten() > 0);
      traffic.pass(InstanceTable.LONGEST_UNUSED);
      assertThat(traffic.described()).isEmpty();
    });
  }

  @Test
  void callsAndInstancesAreBounded() {
    Traffic traffic = new Traffic(1);
    for (int i = 0; i < InstanceTable.MAX_CALLS + 7; i++) {
      traffic.begin(traffic.first());
    }
    assertThat(traffic.described())
        .singleElement()
        .matches(each -> each.underWay() == InstanceTable.MAX_CALLS && each.forgotten() == 7);
    for (int i = 0; i < InstanceTable.MAX_UNLISTED; i++) {
      traffic.begin(traffic.add());
    }
    assertThat(traffic.described()).hasSize(InstanceTable.MAX_UNLISTED);
  }

  private static void assertOnlyTheFirstIsAvoided(Traffic traffic) {
    assertThat(traffic.share(traffic.first())).isPositive().isLessThanOrEqualTo(0.03);
    assertThat(traffic.servers.subList(1, 5))
        .allSatisfy(server -> assertThat(traffic.share(server)).isGreaterThan(0.15));
    assertThat(traffic.described()).allMatch(each -> each.underWay() == 0 && each.forgotten() == 0);
  }

  private static void simulate(Consumer<Traffic> scenario) {
    for (int seed = 1; seed <= Integer.getInteger("calls.seeds", 2); seed++) {
      try {
        scenario.accept(new Traffic(seed));
      } catch (AssertionError e) {
        throw new AssertionError("seed " + seed + ": " + e.getMessage(), e);
      }
    }
  }
}
