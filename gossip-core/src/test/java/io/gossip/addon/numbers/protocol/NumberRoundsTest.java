package io.gossip.addon.numbers.protocol;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import io.gossip.sim.SimNode;
import io.gossip.sim.Simulation;
import io.gossip.swim.SwimStats;
import io.gossip.wire.MessageType;
import io.gossip.wire.NumberList;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Numbers in simulated clusters. */
@Tag("slow")
class NumberRoundsTest {
  @ParameterizedTest
  @CsvSource({"64, 1200", "200, 3500"}) // a round, the gathering, and waits for bandwidth
  void membersThatBeganAtDifferentTimesHaveFreshNumbersForLittleTraffic(int members, int millis) {
    Simulation sim = sharing(members);
    long before = bytes(sim);
    assertThat(oldestWithin(sim, 9)).isLessThan(ofMillis(millis));
    assertThat((bytes(sim) - before) / members / 9).isLessThan(2_000);
  }

  @Test
  void aCollectorThatLosesPowerCostsOneRound() {
    Simulation sim = sharing(16);
    SimNode collector = sim.node(7);
    long received = collector.stats().received(MessageType.NUMBER_LIST);
    for (int step = 0;
        step < 5_000 && collector.stats().received(MessageType.NUMBER_LIST) - received < 5;
        step++) {
      received = collector.stats().received(MessageType.NUMBER_LIST);
      sim.run(ofMillis(50));
    }
    sim.silence(collector);
    assertThat(oldestWithin(sim, 5)).isBetween(ofSeconds(2), ofMillis(2_400));
  }

  @Test
  void numbersStayFreshWhileSettingsTakeAllTheyMay() {
    Simulation sim = sharing(64);
    for (int i = 0; i < 100; i++) {
      SimNode writer = sim.node(i % 4);
      String key = "key" + i;
      sim.after(ofMillis(100L * i), () -> writer.settings().write(key, "v".repeat(850)));
    }
    assertThat(oldestWithin(sim, 10)).isLessThan(ofSeconds(2));
  }

  @Test
  void theSidesOfACutGetInStepAgain() {
    Simulation sim = sharing(12);
    sim.partition(sim.nodes().subList(0, 6), sim.nodes().subList(6, 12));
    sim.faults().drift(sim.nodes().subList(0, 6), 1.05);
    sim.run(ofSeconds(50)).heal();
    sim.runUntilConverged(ofSeconds(60));
    assertThat(oldestWithin(sim.run(ofSeconds(5)), 5)).isLessThan(ofMillis(1_300));
  }

  @Test
  void valuesKeepTheirSignAndAreWithinHalfAPercent() {
    for (double value = 1e-30; Math.abs(value) < 1e30; value *= -1.037) {
      assertThat(NumberList.Line.of(1, List.of(value)).value(0))
          .isCloseTo(value, withinPercentage(0.4));
    }
    NumberList.Line edges = NumberList.Line.of(1, List.of(0.0, 1e300, Double.NEGATIVE_INFINITY));
    assertThat(edges.value(0)).isZero();
    assertThat(edges.value(1)).isGreaterThan(3e38);
    assertThat(edges.value(2)).isNaN();
    assertThat(edges.value(3)).isNaN();
  }

  private static Simulation sharing(int members) {
    Simulation sim = new Simulation(1).keepEvents(false).watchFullyOneIn(16).assembled(members);
    sim.nodes()
        .forEach(node -> sim.after(ofMillis(sim.random().nextInt(5_000)), node.numbers()::begin));
    return sim.run(ofSeconds(20));
  }

  private static Duration oldestWithin(Simulation sim, int seconds) {
    List<Duration> ages = new ArrayList<>();
    List<SimNode> running = sim.running();
    for (int i = 0; i < seconds * 10; i++) {
      sim.run(ofMillis(100));
      running.forEach(node -> ages.add(node.numbers().oldestOf(running)));
    }
    return Collections.max(ages);
  }

  private static long bytes(Simulation sim) {
    return sim.nodes().stream()
        .mapToLong(node -> node.stats().count(SwimStats.Counter.DATAGRAM_BYTES_SENT))
        .sum();
  }
}
