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

import io.gossip.sim.ActiveFault;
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
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests firewalls that refuse connections between zones, which is no proof that processes have
 * ended.
 */
@Tag("slow")
class RejectedCutTest {
  private static final Duration CUT = Duration.ofSeconds(60);
  private static final Duration HEALED = Duration.ofSeconds(30);

  /** Refuses connections with resets, or with ICMP messages, which do not end open streams. */
  private static void refuse(
      Simulation sim, boolean resets, List<SimNode> one, List<SimNode> other) {
    if (resets) {
      sim.faults().reject(one, other).lasting(CUT);
    } else {
      sim.faults().refuse(one, other).lasting(CUT);
    }
  }

  private static void runAndHeal(Simulation sim) {
    sim.run(CUT);
    Duration began = sim.time();
    sim.runUntil("healed", () -> noMemberIsSuspected(sim) && noZoneIsUnreachable(sim), HEALED);
    sim.runUntilConverged(began.plus(HEALED).minus(sim.time()));
  }

  @ParameterizedTest
  @CsvSource({"3,true", "3,false", "10,true", "10,false"})
  void noMemberDiesWhereConnectionsToItsZoneAreRefused(int members, boolean resets) {
    Seeds.each(
        5,
        seed -> {
          Simulation sim = zones(seed, each(members, "a", "b"));
          refuse(sim, resets, in(sim, "a"), in(sim, "b"));
          runAndHeal(sim);
          assertNoDeaths(sim);
        });
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void noMemberDiesWhereAThirdZoneReachesBoth(boolean resets) {
    Seeds.each(
        5,
        seed -> {
          Simulation sim = zones(seed, each(5, "a", "b", "c"));
          refuse(sim, resets, in(sim, "a"), in(sim, "b"));
          runAndHeal(sim);
          assertNoDeaths(sim);
        });
  }

  @ParameterizedTest
  @ValueSource(ints = {1_200, 2_000, 20_000})
  void refusalFromTheLastMomentOfACutShowsNoCrashAfterIt(int millis) {
    Seeds.each(
        5,
        seed -> {
          Simulation sim = zones(seed, each(6, "a", "b"));
          SimNode outsider = in(sim, "b").get(0);
          List<SimNode> inside = in(sim, "b").subList(1, 6);
          List<SimNode> outside = new ArrayList<>(sim.nodes());
          outside.removeAll(inside);
          ActiveFault cut = sim.faults().reject(inside, outside);
          callsFail(inside, List.of(outsider));
          sim.run(Duration.ofMillis(millis));
          callsFail(inside, List.of(outsider));
          sim.run(Duration.ofMillis(55)); // TCP is refused, and the relays have just been asked

          cut.end();
          callsFail(inside, in(sim, "a")); // so the zone answers while the first probes still run
          sim.run(Duration.ofSeconds(3));

          assertNoDeaths(sim);
        });
  }

  private static void callsFail(List<SimNode> callers, List<SimNode> called) {
    callers.forEach(caller -> called.forEach(member -> caller.reportFailure(member.id())));
  }

  @Test
  void memberThatIsKilledAsTheFirewallBeginsIsFoundOnItsSide() {
    Seeds.each(
        5,
        seed -> {
          Simulation sim = zones(seed, each(8, "a", "b"));
          SimNode killed = in(sim, "b").get(3);
          sim.crash(killed);
          refuse(sim, true, in(sim, "a"), in(sim, "b"));
          sim.run(Duration.ofSeconds(2));
          assertThat(in(sim, "b"))
              .allSatisfy(node -> assertThat(node.status(killed)).isEqualTo(DEAD));
          runAndHeal(sim);
          assertThat(sim.falseDeaths()).isEmpty();
        });
  }

  @ParameterizedTest
  @CsvSource({"10,2", "10,3", "30,2"})
  void zoneWhoseProcessesAreAllKilledIsRemovedAtOnce(int members, int zones) {
    Seeds.each(
        5,
        seed -> {
          Simulation sim =
              zones(
                  seed,
                  each(members, List.of("a", "b", "c").subList(0, zones).toArray(String[]::new)));
          in(sim, "b").forEach(sim::crash);
          Duration removed = sim.runUntil("removed", () -> sim.converged(), Duration.ofSeconds(30));
          assertThat(removed).as("seed %s", seed).isLessThan(Duration.ofSeconds(8));
          assertThat(notIn(sim, "b")).hasSize(members * (zones - 1));
        });
  }
}
