package io.gossip.swim;

import static io.gossip.swim.Clusters.grown;
import static io.gossip.swim.Clusters.others;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.membership.MembershipEvent.Failed;
import io.gossip.membership.MembershipEvent.Isolated;
import io.gossip.sim.Seeds;
import io.gossip.sim.SimNode;
import io.gossip.sim.Simulation;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class OneWayTest {

  @Test
  @DisplayName("a member that hears no other is removed, and reports that it is isolated")
  void memberThatReceivesNothingIsRemovedAndReportsItsIsolation() {
    Seeds.each(
        5,
        seed -> {
          Simulation sim = grown(seed, 8);
          SimNode cutOff = sim.node(5);
          sim.paths().deafen(cutOff.address());
          sim.runUntil(
              "the isolated member is removed",
              () -> Simulation.converged(others(sim, cutOff)),
              Duration.ofSeconds(90));
          sim.runUntil(
              "it reports its isolation",
              () -> cutOff.phase() == SwimReport.Phase.ISOLATED,
              Duration.ofSeconds(60));
          assertThat(cutOff.events(Isolated.class, cutOff)).hasSize(1);
          sim.heal();
          sim.runUntilConverged(Duration.ofSeconds(30));
        });
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 3, 4, 5, 8})
  void memberThatHearsNobodyIsIsolatedFromItsFirstLossUntilItHearsOne(int members) {
    Seeds.each(
        20,
        seed -> {
          Simulation sim = grown(seed, members);
          SimNode cutOff = sim.node(1);
          sim.faults().isolate(cutOff);

          sim.runUntil(
              "it has lost a member",
              () -> !cutOff.view().departed().isEmpty(),
              Duration.ofSeconds(90));
          assertThat(cutOff.phase()).isEqualTo(SwimReport.Phase.ISOLATED);
          sim.faults().pause(List.of(cutOff)).lasting(Duration.ofSeconds(2));
          sim.run(Duration.ofSeconds(60));
          assertThat(cutOff.events(Isolated.class, cutOff)).hasSize(1);
          assertThat(sim.node(0).events(Isolated.class, sim.node(0))).hasSize(members == 2 ? 1 : 0);

          sim.faults().endAll();
          sim.runUntil(
              "it is connected",
              () -> cutOff.phase() == SwimReport.Phase.JOINED,
              Duration.ofSeconds(60));
        });
  }

  @Test
  void memberThatSendsNothingIsRemovedAndComesBack() {
    Seeds.each(
        5,
        seed -> {
          Simulation sim = grown(seed, 8);
          SimNode mute = sim.node(5);
          sim.paths().mute(mute.address());
          sim.runUntil(
              "the mute member is removed",
              () -> Simulation.converged(others(sim, mute)),
              Duration.ofSeconds(60));
          sim.heal();
          sim.runUntilConverged(Duration.ofSeconds(30));
        });
  }

  @Test
  void cutBetweenTwoMembersRemovesNeitherWhileOthersReachBoth() {
    Seeds.each(
        5,
        seed -> {
          Simulation sim = grown(seed, 8);
          SimNode a = sim.node(3);
          SimNode b = sim.node(6);
          sim.paths().cut(a.address(), b.address());
          sim.run(Duration.ofMinutes(3));
          assertThat(sim.falseDeaths()).isEmpty();
          sim.paths().cut(b.address(), a.address());
          sim.run(Duration.ofMinutes(3));
          assertThat(sim.falseDeaths()).isEmpty();
        });
  }

  @Test
  void memberThatReceivesNothingDeclaresNoDeaths() {
    Seeds.each(
        5,
        seed -> {
          Simulation sim = grown(seed, 8);
          SimNode cutOff = sim.node(5);
          sim.paths().deafen(cutOff.address());
          sim.run(Duration.ofSeconds(25));
          for (SimNode other : others(sim, cutOff)) {
            assertThat(cutOff.events(Failed.class, other)).isEmpty();
            for (SimNode third : others(sim, cutOff)) {
              assertThat(other.events(Failed.class, third)).isEmpty();
            }
          }
        });
  }
}
