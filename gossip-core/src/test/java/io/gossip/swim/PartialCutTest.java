package io.gossip.swim;

import static io.gossip.membership.MemberStatus.DEAD;
import static io.gossip.swim.ZonedClusters.assertNoDeaths;
import static io.gossip.swim.ZonedClusters.each;
import static io.gossip.swim.ZonedClusters.in;
import static io.gossip.swim.ZonedClusters.noMemberIsSuspected;
import static io.gossip.swim.ZonedClusters.noZoneIsUnreachable;
import static io.gossip.swim.ZonedClusters.notIn;
import static io.gossip.swim.ZonedClusters.zones;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.sim.Seeds;
import io.gossip.sim.SimNode;
import io.gossip.sim.Simulation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests cuts that leave a few members of a zone connected to the other zones. */
@Tag("slow")
class PartialCutTest {
  private static final Duration CUT = Duration.ofSeconds(90);
  private static final Duration HEALED = Duration.ofSeconds(30);

  /** Cuts off a zone, except for this many of its members. */
  private static void cutAllBut(Simulation sim, int connected, String zone) {
    List<SimNode> inside = in(sim, zone);
    List<SimNode> outside = new ArrayList<>(notIn(sim, zone));
    outside.addAll(inside.subList(0, connected));
    sim.partition(outside, inside.subList(connected, inside.size()));
  }

  private static void cutAndHeal(Simulation sim, int connected, String zone) {
    cutAllBut(sim, connected, zone);
    sim.run(CUT);
    assertNoDeaths(sim);
    sim.heal();
    Duration began = sim.time();
    sim.runUntil("healed", () -> noMemberIsSuspected(sim) && noZoneIsUnreachable(sim), HEALED);
    sim.runUntilConverged(began.plus(HEALED).minus(sim.time()));
    assertNoDeaths(sim);
  }

  @ParameterizedTest
  @CsvSource({"3,1", "4,1", "5,1", "5,2", "6,2", "8,1", "8,2", "20,2"})
  void noMemberDiesWhereAFewOfItsZoneAreStillConnected(int members, int connected) {
    Seeds.each(5, seed -> cutAndHeal(zones(seed, each(members, "a", "b", "c")), connected, "c"));
  }

  @ParameterizedTest
  @CsvSource({"4,0", "6,1", "11,2", "19,2"})
  void noMemberDiesWhereTheCutWorksInOneDirectionOnly(int members, int connected) {
    Seeds.each(
        8,
        seed -> {
          Simulation sim = zones(seed, each(members, "a", "b", "c"));
          List<SimNode> inside = in(sim, "c").subList(connected, members);
          List<SimNode> outside = new ArrayList<>(sim.nodes());
          outside.removeAll(inside);
          if (seed % 2 == 0) {
            sim.faults().oneWay(inside, outside);
          } else {
            sim.faults().oneWay(outside, inside);
          }
          sim.run(CUT);
          assertNoDeaths(sim);
        });
  }

  @Test
  void noMemberDiesInASmallClusterWithOneOtherZone() {
    Seeds.each(8, seed -> cutAndHeal(zones(seed, each(4, "a", "b")), 1, "b"));
  }

  @Test
  void aKillDuringACutIsFoundWithinASecondWhereverItsWatchersAre() {
    Seeds.each(
        170,
        seed -> {
          Simulation sim = zones(seed, each(8, "a", "b", "c"));
          List<SimNode> cutOff = new ArrayList<>(in(sim, "c").subList(1, 8));
          cutAllBut(sim, 1, "c");
          sim.run(Duration.ofSeconds(20));
          SimNode killed = cutOff.remove(Math.floorMod(seed, cutOff.size()));

          sim.crash(killed);
          sim.run(Duration.ofSeconds(1));

          assertThat(cutOff).allSatisfy(node -> assertThat(node.status(killed)).isEqualTo(DEAD));
        });
  }

  @Test
  void memberKilledDuringACutIsFoundOnItsSideMeanwhileAndByAllAfterwards() {
    Seeds.each(
        5,
        seed -> {
          Simulation sim = zones(seed, each(8, "a", "b", "c"));
          List<SimNode> inside = in(sim, "c");
          cutAllBut(sim, 1, "c");
          sim.run(Duration.ofSeconds(20));
          SimNode killed = inside.get(4);
          sim.crash(killed);
          sim.run(Duration.ofSeconds(1));
          assertThat(inside.subList(1, 8))
              .filteredOn(SimNode::isRunning)
              .allSatisfy(node -> assertThat(node.status(killed)).isEqualTo(DEAD));
          sim.run(Duration.ofSeconds(20));
          assertThat(sim.falseDeaths()).isEmpty();
          sim.heal();
          sim.runUntilConverged(HEALED);
          assertThat(sim.falseDeaths()).isEmpty();
        });
  }
}
