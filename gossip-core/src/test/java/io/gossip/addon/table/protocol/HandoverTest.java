package io.gossip.addon.table.protocol;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.membership.MemberStatus;
import io.gossip.sim.RollingRestarts;
import io.gossip.sim.Seeds;
import io.gossip.sim.SimNode;
import io.gossip.sim.SimTable;
import io.gossip.sim.Simulation;
import io.gossip.swim.Clusters;
import io.gossip.swim.SwimReport.Phase;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What becomes of a table when its holders come and go. */
class HandoverTest {
  @Test
  void settingsSurviveRestartsInAnyOrder() {
    Seeds.each(200, RollingRestarts::play);
  }

  @Test
  void aHolderThatHasNeverMetTheSeedFindsTheMembersThatHaveRestarted() {
    RollingRestarts.play(21_326_697_298_559L);
  }

  @Test
  void aRestartedSeedGetsAFullTableFromAHolderThatLeavesAtOnce() {
    Simulation sim = withFullTable();
    sim.stop(sim.node(0));
    sim.run(ofSeconds(60));
    SimNode seed = sim.restart(sim.node(0));
    SimNode holder = sim.node(1);
    holder.leave();
    sim.runUntil("left", () -> holder.phase() == Phase.LEFT, ofSeconds(3));
    assertThat(seed.settings().values()).hasSize(1_000);
    assertThat(holder.settings().wasLastHolder()).isFalse();
  }

  @Test
  void aNewcomerHasAFullTableWithinASecond() {
    Simulation sim = withFullTable();
    SimTable newcomer = sim.add().settings();
    newcomer.fetch();
    sim.runUntil("fetched", newcomer::isFetched, ofSeconds(1));
    assertThat(newcomer.values()).hasSize(1_000);
  }

  @Test
  void aLeaveIsNotDelayedWhereOthersHaveTheTable() {
    Simulation sim = withFullTable();
    sim.node(1).leave();
    sim.runUntil("left", () -> sim.node(1).phase() == Phase.LEFT, ofMillis(10));
    assertThat(sim.node(1).settings().wasLastHolder()).isFalse();
  }

  @Test
  void aNewcomerThatIsStillCopyingTheTableLeavesAtOnce() {
    Simulation sim = withFullTable();
    SimNode newcomer = copyingNewcomer(sim);
    newcomer.leave();
    sim.runUntil("left", () -> sim.node(0).status(newcomer) == MemberStatus.LEFT, ofMillis(10));
    assertThat(newcomer.settings().wasLastHolder()).isFalse();
  }

  @Test
  void aNewcomerThatIsStillCopyingTheTableHandsOverWhatItHasWritten() {
    Simulation sim = withFullTable();
    SimNode newcomer = copyingNewcomer(sim);
    newcomer.settings().write("payments", "off");
    newcomer.leave();
    sim.runUntil("left", () -> newcomer.phase() == Phase.LEFT, ofSeconds(5));
    assertThat(List.of(sim.node(0), sim.node(1)))
        .anyMatch(member -> member.settings().values().containsKey("payments"));
  }

  @Test
  void beingAloneDoesNotCountAsHavingTheTable() {
    Simulation sim = new Simulation(1).seeds(1).nodes(1);
    SimTable first = sim.node(0).settings();
    first.fetch();
    sim.run(ofSeconds(30));
    assertThat(first.isFetched()).isTrue();
    assertThat(first.isAnsweredByMember()).isFalse();
    sim.add();
    sim.runUntil("answered", first::isAnsweredByMember, ofSeconds(1));
  }

  @Test
  void theOnlySeedHasTheSettingsWithinASecondOfItsRestart() {
    Seeds.each(
        10,
        seed -> {
          Simulation sim = new Simulation(seed).seeds(1).nodes(3).run(ofSeconds(5));
          sim.node(0).settings().write("payments", "off");
          sim.run(ofSeconds(2)).stop(sim.node(0));
          sim.run(ofSeconds(3 + sim.random().nextInt(120)));
          SimTable restarted = sim.restart(sim.node(0)).settings();
          restarted.fetch();
          sim.runUntil("answered", restarted::isAnsweredByMember, ofSeconds(1));
          assertThat(restarted.values()).containsOnlyKeys("payments");
        });
  }

  /** Adds a node that has no streams, and returns when it has a part of the table. */
  private static SimNode copyingNewcomer(Simulation sim) {
    SimNode newcomer = sim.add();
    sim.runUntilConverged(ofSeconds(1));
    sim.running().forEach(each -> sim.paths().blockStreams(newcomer.address(), each.address()));
    newcomer.settings().fetch();
    sim.runUntil("copying", () -> newcomer.settings().values().size() > 20, ofSeconds(2));
    assertThat(newcomer.settings().values()).hasSizeLessThan(500);
    return newcomer;
  }

  private static Simulation withFullTable() {
    Simulation sim = Clusters.grown(1, 1);
    for (int i = 0; i < 1_000; i++) {
      sim.node(0).settings().write("key" + i, "v".repeat(250));
    }
    sim.add();
    return sim.run(ofSeconds(30));
  }
}
