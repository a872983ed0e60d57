package io.gossip.swim.detect;

import static io.gossip.membership.MemberStatus.DEAD;
import static io.gossip.membership.MemberStatus.SUSPECT;
import static io.gossip.swim.ZonedClusters.assertNoDeaths;
import static io.gossip.swim.ZonedClusters.cut;
import static io.gossip.swim.ZonedClusters.each;
import static io.gossip.swim.ZonedClusters.events;
import static io.gossip.swim.ZonedClusters.in;
import static io.gossip.swim.ZonedClusters.noMemberIsSuspected;
import static io.gossip.swim.ZonedClusters.noZoneIsUnreachable;
import static io.gossip.swim.ZonedClusters.notIn;
import static io.gossip.swim.ZonedClusters.zones;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.membership.Member;
import io.gossip.membership.MembershipEvent.Suspected;
import io.gossip.membership.MembershipEvent.ZoneReachable;
import io.gossip.membership.MembershipEvent.ZoneUnreachable;
import io.gossip.sim.Link;
import io.gossip.sim.Seeds;
import io.gossip.sim.SimNode;
import io.gossip.sim.Simulation;
import io.gossip.swim.Clusters;
import io.gossip.swim.SwimReport.Phase;
import io.gossip.swim.SwimStats.Counter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that the members of a zone that is cut off are not declared dead. */
@Tag("slow")
class PartitionHoldTest {
  private static final Duration CUT = Duration.ofSeconds(90);
  private static final Duration HEALED = Duration.ofSeconds(30);

  // Cuts

  private static void cutAndHeal(Simulation sim, String zone) {
    cut(sim, zone);
    sim.run(CUT);
    assertNoDeaths(sim);
    for (SimNode node : notIn(sim, zone)) {
      assertThat(node.report().unreachableZones()).containsExactly(zone);
      assertThat(in(sim, zone)).allSatisfy(far -> assertThat(node.status(far)).isEqualTo(SUSPECT));
    }
    sim.heal();
    Duration began = sim.time();
    sim.runUntil("healed", () -> noMemberIsSuspected(sim) && noZoneIsUnreachable(sim), HEALED);
    sim.runUntilConverged(began.plus(HEALED).minus(sim.time()));
    assertNoDeaths(sim);
  }

  @Test
  void noMemberDiesBecauseAZoneOfFiveIsCutOff() {
    Seeds.each(8, seed -> cutAndHeal(zones(seed, each(5, "a", "b", "c")), "c"));
  }

  @Test
  void noMemberDiesBecauseAZoneOfTwelveIsCutOff() {
    Seeds.each(5, seed -> cutAndHeal(zones(seed, each(12, "a", "b", "c")), "b"));
  }

  @Test
  void noMemberDiesBecauseAZoneOfExactlyThreeIsCutOff() {
    Seeds.each(8, seed -> cutAndHeal(zones(seed, each(3, "a", "b", "c")), "a"));
  }

  @Test
  void cutIsOneEventAtEachMemberAndItsEndAnother() {
    Seeds.each(
        5,
        seed -> {
          Simulation sim = zones(seed, each(5, "a", "b", "c"));
          cutAndHeal(sim, "c");
          for (SimNode node : notIn(sim, "c")) {
            List<ZoneUnreachable> cuts = events(node, ZoneUnreachable.class);
            assertThat(cuts).singleElement().extracting(ZoneUnreachable::zone).isEqualTo("c");
            assertThat(cuts.get(0).members()).extracting(Member::id).isSorted();
            assertThat(cuts.get(0).members()).hasSize(5);
            assertThat(events(node, ZoneReachable.class))
                .singleElement()
                .extracting(ZoneReachable::zone)
                .isEqualTo("c");
          }
        });
  }

  @Test
  void endOfACutCausesNoNewSuspicions() {
    Seeds.each(
        5,
        seed -> {
          Simulation sim = zones(seed, each(12, "a", "b", "c"));
          cut(sim, "c");
          sim.run(Duration.ofSeconds(20));
          List<Integer> before =
              sim.nodes().stream().map(node -> events(node, Suspected.class).size()).toList();
          sim.heal();
          sim.run(Duration.ofSeconds(10));
          assertThat(noMemberIsSuspected(sim) && noZoneIsUnreachable(sim)).isTrue();
          for (int i = 0; i < before.size(); i++) {
            assertThat(events(sim.node(i), Suspected.class)).hasSize(before.get(i));
          }
        });
  }

  @Test
  void regionIsCutOffAsOne() {
    Seeds.each(
        5,
        seed -> {
          Simulation sim = zones(seed, each(4, "eu/a", "eu/b", "us/a", "us/b"));
          cutAndHeal(sim, "eu");
          for (SimNode node : in(sim, "us")) {
            assertThat(events(node, ZoneUnreachable.class))
                .singleElement()
                .extracting(ZoneUnreachable::zone)
                .isEqualTo("eu");
          }
        });
  }

  @Test
  void zoneOfARegionIsCutOffAlone() {
    Seeds.each(5, seed -> cutAndHeal(zones(seed, each(4, "eu/a", "eu/b", "us/a", "us/b")), "eu/a"));
  }

  @Test
  void regionOfZonesOfOneMemberEachIsCutOffAsOne() {
    Seeds.each(
        5,
        seed ->
            cutAndHeal(
                zones(seed, "eu/a", "us/a", "eu/b", "us/b", "eu/c", "us/c", "eu/d", "us/d"), "eu"));
  }

  @Test
  void lossDuringACutCausesNoDeaths() {
    Seeds.each(
        5,
        seed -> {
          Simulation sim = zones(seed, each(5, "a", "b", "c"));
          sim.links(Link.lan().withLoss(0.05));
          cut(sim, "c");
          sim.run(CUT);
          assertNoDeaths(sim);
          sim.heal();
          sim.run(HEALED);
          assertNoDeaths(sim);
        });
  }

  @Test
  void cutInOneDirectionCausesNoDeaths() {
    Seeds.each(
        5,
        seed -> {
          Simulation sim = zones(seed, each(5, "a", "b", "c"));
          for (SimNode near : notIn(sim, "c")) {
            for (SimNode far : in(sim, "c")) {
              sim.paths().cut(near.address(), far.address());
            }
          }
          sim.run(CUT);
          assertNoDeaths(sim);
          sim.heal();
          sim.runUntilConverged(HEALED);
          assertNoDeaths(sim);
        });
  }

  @Test
  void secondCutIsHeldLikeTheFirst() {
    Seeds.each(
        5,
        seed -> {
          Simulation sim = zones(seed, each(5, "a", "b", "c"));
          cutAndHeal(sim, "c");
          cutAndHeal(sim, "c");
          sim.run(Duration.ofSeconds(5));
          cutAndHeal(sim, "a");
        });
  }

  @ParameterizedTest
  @ValueSource(strings = {"c", "c/1"})
  void unreachableMembersAreRemovedAfterTheHoldAndComeBackWhenTheCutHeals(String far) {
    Seeds.each(
        5,
        seed -> {
          Duration hold = Duration.ofSeconds(20);
          Simulation sim =
              zones(seed, config -> config.partitionHold(hold), each(5, "a/1", "b", far));
          List<SimNode> near = notIn(sim, "c");
          cut(sim, "c");
          sim.run(hold);
          assertNoDeaths(sim);
          sim.runUntil("two clusters", () -> Simulation.converged(near), Duration.ofSeconds(60));
          sim.heal();
          sim.runUntilConverged(Duration.ofSeconds(60));
          sim.run(Duration.ofSeconds(10));
          assertThat(noMemberIsSuspected(sim)).isTrue();
          assertThat(near.get(0).report().unreachableZones()).isEmpty();
        });
  }

  @Test
  void cutCausesManyDeathsWithoutAHold() {
    Simulation sim =
        zones(1, config -> config.partitionHold(Duration.ZERO), each(5, "a", "b", "c"));
    List<SimNode> near = notIn(sim, "c");
    cut(sim, "c");
    sim.runUntil("two clusters", () -> Simulation.converged(near), Duration.ofSeconds(60));
    assertThat(events(near.get(0), ZoneUnreachable.class)).isEmpty();
  }

  @Test
  void deathsDuringACutAreFoundOnTheSameSideMeanwhileAndElsewhereAfterwards() {
    Seeds.each(
        5,
        seed -> {
          Simulation sim = zones(seed, each(12, "a", "b", "c"));
          cut(sim, "c");
          sim.run(Duration.ofSeconds(20));
          List<SimNode> far = in(sim, "c");
          List<SimNode> near = notIn(sim, "c");
          SimNode deadFar = far.get(3);
          SimNode deadNear = near.get(20);
          sim.silence(deadFar);
          sim.silence(deadNear);
          sim.runUntil(
              "found on its side",
              () ->
                  in(sim, "c").stream()
                          .noneMatch(node -> node.status(deadFar) == SUSPECT || node.sees(deadFar))
                      && notIn(sim, "c").stream()
                          .noneMatch(
                              node -> node.status(deadNear) == SUSPECT || node.sees(deadNear)),
              Duration.ofSeconds(20));
          assertThat(sim.falseDeaths()).isEmpty();
          sim.run(Duration.ofSeconds(20));
          assertThat(near.get(0).status(deadFar)).isEqualTo(SUSPECT);
          sim.heal();
          sim.runUntilConverged(HEALED);
          assertThat(sim.falseDeaths()).isEmpty();
        });
  }

  @Test
  void silentMemberIsFoundWhileAnotherRegionIsCutOff() {
    Seeds.each(
        5,
        seed -> {
          Simulation sim = zones(seed, each(5, "eu/a", "eu/b", "us/a", "us/b"));
          cut(sim, "us");
          sim.run(Duration.ofSeconds(20));
          SimNode dead = in(sim, "eu").get(3);
          sim.silence(dead);
          sim.run(Duration.ofSeconds(20));
          assertThat(in(sim, "eu"))
              .allSatisfy(node -> assertThat(node.status(dead)).isEqualTo(DEAD));
          assertThat(sim.falseDeaths()).isEmpty();
        });
  }

  @Test
  void holdDoesNotDelayTheRemovalOfMembersInAReachableZone() {
    List<Duration> with = removals(Duration.ofMinutes(5));
    List<Duration> without = removals(Duration.ZERO);
    for (int i = 0; i < with.size(); i++) {
      assertThat(with.get(i)).isLessThan(without.get(i).plusMillis(1_200));
    }
    assertThat(sum(with)).isLessThan(sum(without).plusMillis(300L * with.size()));
  }

  private static Duration sum(List<Duration> times) {
    return times.stream().reduce(Duration.ZERO, Duration::plus);
  }

  /** Returns how long two members of one zone stay in the views after their hosts became silent. */
  private static List<Duration> removals(Duration hold) {
    List<Duration> times = new ArrayList<>();
    Seeds.each(
        10,
        seed -> {
          Simulation sim =
              zones(seed, config -> config.partitionHold(hold), each(5, "a", "b", "c"));
          List<SimNode> gone = in(sim, "b").subList(0, 2);
          gone.forEach(sim::silence);
          times.add(
              sim.runUntil(
                  "removed",
                  () ->
                      sim.running().stream()
                          .allMatch(node -> gone.stream().allMatch(it -> node.status(it) == DEAD)),
                  Duration.ofSeconds(30)));
          assertThat(sim.falseDeaths()).isEmpty();
        });
    return times;
  }

  @Test
  void zoneWhoseProcessesAreKilledIsRemovedAtOnce() {
    Seeds.each(
        5,
        seed -> {
          Simulation sim = zones(seed, each(5, "a", "b", "c"));
          List<SimNode> killed = in(sim, "b");
          killed.forEach(sim::crash);
          Duration removed = sim.runUntil("removed", () -> sim.converged(), Duration.ofSeconds(30));
          assertThat(removed).as("seed %s", seed).isLessThan(Duration.ofSeconds(8));
          assertThat(sim.running())
              .allSatisfy(node -> assertThat(events(node, ZoneUnreachable.class)).isEmpty());
        });
  }

  @Test
  void silentMembersAreRemovedWhereEnoughOthersOfTheirZoneAnswer() {
    Seeds.each(
        5,
        seed -> {
          Simulation sim = zones(seed, each(10, "a", "b", "c"));
          in(sim, "b").subList(0, 6).forEach(sim::silence);
          sim.runUntilConverged(Duration.ofSeconds(40));
          assertThat(sim.falseDeaths()).isEmpty();
        });
  }

  @Test
  void membersWithoutAZoneAreNotHeld() {
    Simulation sim = zones(1, "", "", "", "", "a", "a", "a", "a");
    List<SimNode> silent = List.copyOf(sim.nodes().subList(0, 4));
    silent.forEach(sim::silence);
    sim.runUntilConverged(Duration.ofSeconds(60));
    assertThat(sim.node(4).report().unreachableZones()).isEmpty();
  }

  @Test
  void smallerSideReportsItsIsolationAndTheLargerDoesNot() {
    Simulation sim = zones(1, each(5, "a", "b", "c"));
    cut(sim, "c");
    sim.run(Duration.ofSeconds(20));
    assertThat(in(sim, "c"))
        .allSatisfy(node -> assertThat(node.phase()).isEqualTo(Phase.ISOLATED))
        .allSatisfy(node -> assertThat(node.report().unreachableZones()).containsExactly("a", "b"));
    assertThat(notIn(sim, "c"))
        .allSatisfy(node -> assertThat(node.phase()).isEqualTo(Phase.JOINED));
    sim.heal();
    sim.runUntil("all alive", () -> noMemberIsSuspected(sim), HEALED);
    assertThat(sim.running()).allSatisfy(node -> assertThat(node.phase()).isEqualTo(Phase.JOINED));
  }

  @Test
  void loneNodeKeepsItsLastView() {
    Seeds.each(
        5,
        seed -> {
          Simulation sim = zones(seed, each(5, "a", "b", "c"));
          SimNode alone = sim.node(7);
          List<SimNode> others = Clusters.others(sim, alone);
          sim.partition(others, List.of(alone));
          sim.run(Duration.ofSeconds(100));
          assertThat(alone.phase()).isEqualTo(Phase.ISOLATED);
          assertThat(alone.view().members()).hasSize(15);
          assertThat(others).allSatisfy(node -> assertThat(node.status(alone)).isEqualTo(DEAD));
          sim.heal();
          sim.runUntilConverged(Duration.ofSeconds(60));
        });
  }

  @Test
  void unreachableMembersAreProbedWithoutRelaysStreamsAndRumors() {
    Simulation sim = zones(1, each(12, "a", "b", "c"));
    cut(sim, "c");
    sim.run(Duration.ofSeconds(20));
    SimNode node = notIn(sim, "c").get(3);
    long streams = node.stats().count(Counter.FRAMES_SENT);
    long bytes = node.stats().count(Counter.DATAGRAM_BYTES_SENT);
    long probes = node.stats().count(Counter.PROBES);
    sim.run(Duration.ofSeconds(30));
    assertThat(node.stats().count(Counter.PROBES) - probes).isBetween(60L, 90L);
    assertThat(node.stats().count(Counter.FRAMES_SENT)).isEqualTo(streams);
    assertThat(node.stats().count(Counter.DATAGRAM_BYTES_SENT) - bytes).isLessThan(30 * 250L);
    assertThat(node.report().rumors()).isZero();
    assertThat(node.report().localHealth()).isZero();
  }
}
