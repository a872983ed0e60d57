package io.gossip.swim;

import static io.gossip.swim.Clusters.grown;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.membership.Member;
import io.gossip.sim.NodeSpec;
import io.gossip.sim.Seeds;
import io.gossip.sim.SimNode;
import io.gossip.sim.Simulation;
import io.gossip.swim.SwimStats.Counter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class MassRestartTest {

  private static void allSee(Simulation sim, int members) {
    for (SimNode node : sim.nodes()) {
      assertThat(node.view().members()).hasSize(members);
      assertThat(node.view().departed()).extracting(Member::id).isEmpty();
    }
  }

  @Test
  @DisplayName("n members killed and started again at once on their addresses are exactly n")
  void allRestartedAtOnceAreExactlyAsManyAsBefore() {
    Seeds.each(
        5,
        seed -> {
          Simulation sim = grown(seed, 16);
          for (SimNode node : List.copyOf(sim.nodes())) {
            sim.crash(node);
          }
          sim.run(Duration.ofSeconds(1));
          for (SimNode node : List.copyOf(sim.nodes())) {
            sim.restart(node);
          }
          sim.runUntilConverged(Duration.ofSeconds(15));
          allSee(sim, 16);
        });
  }

  @Test
  @DisplayName("… also when they come back one by one while others are still gone")
  void allRestartedInTurnAreExactlyAsManyAsBefore() {
    Seeds.each(
        5,
        seed -> {
          Simulation sim = grown(seed, 12);
          for (SimNode node : List.copyOf(sim.nodes())) {
            sim.crash(node);
            sim.run(Duration.ofMillis(sim.random().nextInt(500)));
          }
          for (SimNode node : List.copyOf(sim.nodes())) {
            sim.restart(node);
            sim.run(Duration.ofMillis(sim.random().nextInt(1_000)));
          }
          sim.runUntilConverged(Duration.ofSeconds(30));
          allSee(sim, 12);
        });
  }

  @Test
  @DisplayName("… also in a rolling restart with their old ids")
  void rollingRestartLeavesNoDepartedMembers() {
    Seeds.each(
        5,
        seed -> {
          Simulation sim = grown(seed, 8);
          for (SimNode node : List.copyOf(sim.nodes())) {
            sim.restart(node);
            sim.run(Duration.ofSeconds(1));
          }
          sim.runUntilConverged(Duration.ofSeconds(30));
          allSee(sim, 8);
        });
  }

  @Test
  @DisplayName("… also with new ids")
  void membersReplacedWithNewIdsAreNoLongerActive() {
    Seeds.each(
        5,
        seed -> {
          Simulation sim = grown(seed, 8);
          List<SimNode> former = new ArrayList<>(sim.nodes());
          for (SimNode node : former) {
            sim.crash(node);
          }
          sim.run(Duration.ofMillis(200));
          for (SimNode node : former) {
            NodeSpec spec = node.spec();
            sim.replace(node, spec.withId("new-" + spec.id()));
          }
          sim.runUntilConverged(Duration.ofSeconds(30));
          for (SimNode node : sim.nodes()) {
            assertThat(node.view().members()).hasSize(8);
          }
        });
  }

  @Test
  void membersWhoseClocksWentBackWhileTheyWereDownComeBack() {
    Seeds.each(
        5,
        seed -> {
          Simulation sim = grown(seed, 8);
          for (SimNode node : List.copyOf(sim.nodes()).subList(5, 8)) {
            NodeSpec spec = node.spec();
            sim.replace(node, spec.withClockOffset(Duration.ofHours(-1)));
          }
          sim.runUntilConverged(Duration.ofSeconds(30));
        });
  }

  @Test
  void manyThatStartAtOnceGetTheirViewsFromEachOtherNotFromTheSeeds() {
    Simulation sim = new Simulation(1).assembled(300);
    List<SimNode> seeds = List.copyOf(sim.nodes().subList(0, 3));
    long before = seeds.stream().mapToLong(MassRestartTest::frameBytes).max().orElseThrow();
    sim.nodes(150).run(Duration.ofSeconds(1));
    for (SimNode seed : seeds) {
      assertThat(frameBytes(seed) - before).isLessThan(500_000);
      assertThat(seed.stats().count(Counter.JOINERS_SAMPLED)).isPositive();
    }
    sim.runUntilConverged(Duration.ofSeconds(9));
  }

  @Test
  void clusterThatGrowsByAFifthInASecondGivesEachJoinerTheWholeView() {
    Simulation sim =
        new Simulation(1)
            .initialState(Map.of("version", "1.2.3", "zone", "eu-central-1a"))
            .nodes(100);
    sim.runUntilConverged(Duration.ofSeconds(30));
    sim.run(Duration.ofSeconds(5));
    for (int i = 0; i < 20; i++) {
      SimNode newcomer = sim.add();
      sim.run(Duration.ofMillis(50));
      assertThat(newcomer.view().members()).hasSize(101 + i);
    }
  }

  @Test
  void membersNamedByBusySeedsSendNoMoreThanInAnyOtherSecond() {
    Simulation sim = new Simulation(1).nodes(400);
    List<SimNode> others = List.copyOf(sim.nodes().subList(3, 400));
    sim.run(Duration.ofSeconds(1));
    assertThat(others).anyMatch(node -> node.stats().count(Counter.JOINERS_ACCEPTED) > 5);
    for (SimNode node : others) {
      assertThat(bytes(node)).isLessThan(50_000);
    }
    sim.runUntilConverged(Duration.ofSeconds(9));
  }

  @Test
  void membersSendNoMoreThanInAnyOtherSecondWhenAllRestart() {
    Simulation sim = new Simulation(1).initialState(Map.of("service", "orders")).assembled(150);
    sim.run(Duration.ofSeconds(5));
    sim.restartAll(List.copyOf(sim.nodes()), Duration.ofSeconds(3));
    for (int second = 0; second < 3; second++) {
      List<SimNode> others = List.copyOf(sim.nodes().subList(3, 150));
      List<Long> before = others.stream().map(MassRestartTest::bytes).toList();
      sim.run(Duration.ofSeconds(1));
      for (int i = 0; i < others.size(); i++) {
        boolean restarted = sim.node(3 + i) != others.get(i);
        long sent = bytes(sim.node(3 + i)) - (restarted ? 0 : before.get(i));
        assertThat(sent).isLessThan(50_000);
      }
    }
  }

  @Test
  void memberThatIsNoSeedSendsALargeViewOverSeveralSeconds() {
    Simulation sim =
        new Simulation(1).initialState(Map.of("description", "x".repeat(200))).assembled(400);
    SimNode asked = sim.node(200);
    Seed seed = new Seed(asked.address().getAddress().getHostAddress(), Simulation.PORT);
    NodeSpec spec = sim.spec(400).withSeeds(List.of(seed));
    long before = bytes(asked);
    SimNode newcomer = sim.start(spec);
    for (int second = 0; second < 6; second++) {
      sim.run(Duration.ofSeconds(1));
      assertThat(bytes(asked) - before).isLessThan(50_000);
      before = bytes(asked);
    }
    assertThat(newcomer.view().members()).hasSize(401);
  }

  private static long bytes(SimNode node) {
    return frameBytes(node) + node.stats().count(Counter.DATAGRAM_BYTES_SENT);
  }

  private static long frameBytes(SimNode node) {
    return node.stats().count(Counter.FRAME_BYTES_SENT);
  }
}
