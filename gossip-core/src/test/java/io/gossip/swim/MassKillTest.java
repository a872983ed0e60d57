package io.gossip.swim;

import static io.gossip.swim.ZonedClusters.each;
import static io.gossip.swim.ZonedClusters.events;
import static io.gossip.swim.ZonedClusters.in;
import static io.gossip.swim.ZonedClusters.zones;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.membership.MembershipEvent;
import io.gossip.sim.Seeds;
import io.gossip.sim.Simulation;
import java.time.Duration;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests kills of so many processes that most of them had no watcher that survives. */
class MassKillTest {

  private static Simulation twoZones(long seed, int inA, int inB) {
    return zones(
        seed,
        IntStream.range(0, inA + inB).mapToObj(i -> i < inA ? "a" : "b").toArray(String[]::new));
  }

  @ParameterizedTest
  @CsvSource({"3,24,0,24", "6,24,0,22", "15,15,13,13", "0,30,0,27"})
  void survivorsRemoveAllVictimsWithinSeconds(int inA, int inB, int killedInA, int killedInB) {
    Seeds.each(
        3,
        seed -> {
          Simulation sim = twoZones(seed, inA, inB);

          in(sim, "a").subList(0, killedInA).forEach(sim::crash);
          in(sim, "b").subList(0, killedInB).forEach(sim::crash);

          sim.runUntilConverged(Duration.ofSeconds(5));
          assertThat(sim.falseDeaths()).isEmpty();
        });
  }

  @Test
  void survivorsThatSignRemoveAllVictimsWithinSeconds() {
    Seeds.each(
        3,
        seed -> {
          Simulation sim = new Simulation(seed).signing();
          IntStream.range(0, 22).forEach(i -> sim.start(sim.spec(i).inZone(i < 2 ? "a" : "b")));
          sim.runUntilConverged(Duration.ofSeconds(20));
          sim.run(Duration.ofSeconds(10));

          in(sim, "b").forEach(sim::crash);

          sim.runUntilConverged(Duration.ofSeconds(5));
          assertThat(sim.falseDeaths()).isEmpty();
        });
  }

  @Test
  void twoSurvivorsThatHearEachOtherAreNeverIsolated() {
    Seeds.each(
        12,
        seed -> {
          Simulation sim = twoZones(seed, 2, 20);

          in(sim, "b").forEach(sim::crash);
          sim.runUntilConverged(Duration.ofSeconds(5));

          assertThat(sim.running())
              .allSatisfy(
                  node -> assertThat(events(node, MembershipEvent.Isolated.class)).isEmpty());
        });
  }

  @Test
  void aZoneBehindARefusingFirewallOutlastsAMassKillOnThisSide() {
    Seeds.each(
        3,
        seed -> {
          Simulation sim = zones(seed, each(14, "a", "b"));
          sim.faults().reject(in(sim, "a"), in(sim, "b"));
          sim.run(Duration.ofSeconds(20));

          in(sim, "a").subList(0, 10).forEach(sim::crash);
          sim.run(Duration.ofSeconds(40));

          assertThat(in(sim, "a"))
              .allSatisfy(node -> assertThat(node.view().members()).hasSize(4 + 14));
        });
  }

  @Test
  void aFirewallThatBeginsTenSecondsAfterAMassKillShowsNoCrash() {
    Seeds.each(
        3,
        seed -> {
          Simulation sim = zones(seed, each(5, "a", "b", "c", "c", "c", "c"));
          in(sim, "c").forEach(sim::crash);
          sim.run(Duration.ofSeconds(10));

          sim.faults().reject(in(sim, "a"), in(sim, "b"));
          sim.run(Duration.ofSeconds(40));

          assertThat(sim.running())
              .allSatisfy(node -> assertThat(node.view().members()).hasSize(10));
        });
  }
}
