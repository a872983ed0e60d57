package io.gossip.swim.detect;

import static io.gossip.membership.MemberStatus.ALIVE;
import static io.gossip.membership.MemberStatus.DEAD;
import static io.gossip.membership.MemberStatus.SUSPECT;
import static io.gossip.swim.ZonedClusters.assertNoDeaths;
import static io.gossip.swim.ZonedClusters.cut;
import static io.gossip.swim.ZonedClusters.each;
import static io.gossip.swim.ZonedClusters.in;
import static io.gossip.swim.ZonedClusters.noMemberIsSuspected;
import static io.gossip.swim.ZonedClusters.noZoneIsUnreachable;
import static io.gossip.swim.ZonedClusters.notIn;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.sim.CountingSigner;
import io.gossip.sim.NodeSpec;
import io.gossip.sim.Seeds;
import io.gossip.sim.SimNode;
import io.gossip.sim.SimSigner;
import io.gossip.sim.Simulation;
import io.gossip.swim.Seed;
import io.gossip.swim.SwimStats.Counter;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests members that start while a zone is unreachable. */
class JoinDuringACutTest {
  private static final Duration HOLD = Duration.ofMinutes(2);
  private static final Duration HALF = HOLD.dividedBy(2);
  private static final Duration REMOVAL = Duration.ofSeconds(35);

  private static Simulation cluster(Simulation sim, String... zones) {
    sim.config(config -> config.partitionHold(HOLD)).seeds(2);
    String[] all = each(4, zones);
    for (int i = 0; i < all.length; i++) {
      sim.start(sim.spec(i).inZone(all[i]));
    }
    sim.runUntilConverged(Duration.ofSeconds(20));
    return sim.run(Duration.ofSeconds(10));
  }

  private static Simulation threeZones(long seed) {
    return cluster(new Simulation(seed), "a", "b", "c");
  }

  private static List<SimNode> losePower(Simulation sim, String zone) {
    List<SimNode> lost = in(sim, zone);
    lost.forEach(sim::silence);
    return lost;
  }

  private static SimNode join(Simulation sim, String zone) {
    return sim.start(sim.spec(sim.nodes().size()).inZone(zone));
  }

  @ParameterizedTest
  @ValueSource(strings = {"c", "c/1"})
  void aNewcomerNeverTakesTheUnreachableMembersForAlive(String far) {
    Seeds.each(
        3,
        seed -> {
          Simulation sim = cluster(new Simulation(seed), "a", "b", far);
          List<SimNode> lost = losePower(sim, "c");
          sim.run(HALF);

          SimNode newcomer = join(sim, "a");
          sim.runUntil("joined", () -> newcomer.view().members().size() > 1, HALF);

          assertThat(lost).allSatisfy(each -> assertThat(newcomer.status(each)).isEqualTo(SUSPECT));
          assertThat(newcomer.report().unreachableZones())
              .isEqualTo(sim.node(0).report().unreachableZones());
        });
  }

  @ParameterizedTest
  @CsvSource({"60,false", "60,true", "122,false", "126,true", "130,false"})
  void aNewcomerRemovesALostZoneTogetherWithTheOthers(int joinsAtSecond, boolean isSigned) {
    Seeds.each(
        3,
        seed -> {
          Simulation empty = isSigned ? new Simulation(seed).signing() : new Simulation(seed);
          Simulation sim = cluster(empty, "a", "b", "c");
          losePower(sim, "c");
          sim.run(Duration.ofSeconds(joinsAtSecond));

          join(sim, "a");

          sim.runUntilConverged(HOLD.plus(REMOVAL).minusSeconds(joinsAtSecond));
          assertThat(sim.falseDeaths()).isEmpty();
        });
  }

  private static void joinWithHold(Simulation sim, Duration hold) {
    NodeSpec spec = sim.spec(sim.nodes().size()).inZone("a");
    sim.start(spec.withConfig(spec.config().toBuilder().partitionHold(hold).build()));
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 20, 90, 600})
  void aNewcomerWithAnotherHoldRemovesALostZoneNoLaterThanTheOthers(int holdSeconds) {
    Seeds.each(
        3,
        seed -> {
          Simulation sim = threeZones(seed);
          losePower(sim, "c");
          sim.run(HALF);

          joinWithHold(sim, Duration.ofSeconds(holdSeconds));

          sim.runUntilConverged(HALF.plus(REMOVAL));
          assertThat(sim.falseDeaths()).isEmpty();
        });
  }

  @Test
  void aNewcomerPassesTheEndOfTheHoldOnToTheNextOne() {
    Simulation sim = threeZones(1);
    losePower(sim, "c");
    sim.run(HALF);
    InetSocketAddress first = join(sim, "a").address();
    sim.run(HALF.dividedBy(2));

    Seed seed = new Seed(first.getHostString(), first.getPort());
    sim.start(sim.spec(sim.nodes().size()).inZone("b").withSeeds(List.of(seed)));

    sim.runUntilConverged(HALF.dividedBy(2).plus(REMOVAL));
  }

  @Test
  void newcomersOfABusySeedRemoveALostZoneWithTheOthers() {
    Simulation empty = new Simulation(1).initialState(Map.of("routes", "r".repeat(800)));
    Simulation sim = cluster(empty, "a", "b", "c");
    losePower(sim, "c");
    sim.run(HALF);

    IntStream.range(0, 40).forEach(i -> join(sim, i % 2 == 0 ? "a" : "b"));

    sim.runUntilConverged(HALF.plus(REMOVAL));
    assertThat(sim.node(0).stats().count(Counter.JOINERS_SAMPLED)).isPositive();
    assertThat(sim.falseDeaths()).isEmpty();
  }

  @Test
  void aNewcomerInTheLostZoneRemovesItsOldMembersWithTheOthers() {
    Seeds.each(
        3,
        seed -> {
          Simulation sim = threeZones(seed);
          losePower(sim, "c");
          sim.run(HALF);

          join(sim, "c");

          sim.runUntilConverged(HALF.plus(REMOVAL));
          assertThat(sim.falseDeaths()).isEmpty();
        });
  }

  @Test
  void oldMembersOfARefilledZoneGoWithAnotherZoneThatWasLostWithThem() {
    Seeds.each(
        3,
        seed -> {
          Simulation sim = cluster(new Simulation(seed), "a", "a", "a", "b", "c");
          losePower(sim, "b");
          List<SimNode> replaced = losePower(sim, "c");
          sim.run(Duration.ofSeconds(10));

          replaced.forEach(each -> join(sim, "c"));

          sim.runUntilConverged(HOLD.plus(REMOVAL));
          assertThat(sim.falseDeaths()).isEmpty();
        });
  }

  @Test
  void aNewcomerThatReachesTheZoneSeesThatAtOnce() {
    Simulation sim = threeZones(1);
    List<SimNode> far = in(sim, "c");
    sim.faults().bridge(notIn(sim, "c"), far);
    sim.run(HALF);

    SimNode newcomer = join(sim, "a");
    sim.run(Duration.ofMillis(200));

    assertThat(far).allSatisfy(each -> assertThat(newcomer.status(each)).isEqualTo(ALIVE));
    assertThat(newcomer.report().unreachableZones()).isEmpty();
  }

  @Test
  void theNextCutIsHeldForTheWholeTime() {
    Simulation sim = threeZones(1);
    cut(sim, "c");
    sim.run(HOLD.minusSeconds(20));
    join(sim, "a");
    cut(sim, "c");
    sim.run(Duration.ofSeconds(5));
    sim.heal();
    sim.runUntil("healed", () -> noMemberIsSuspected(sim) && noZoneIsUnreachable(sim), REMOVAL);

    cut(sim, "c");
    sim.run(HOLD);

    assertNoDeaths(sim);
  }

  /** Lets zone c be lost for the first node a minute later than for all others. */
  private static List<SimNode> loseZoneInTwoSteps(Simulation sim) {
    List<SimNode> far = in(sim, "c");
    sim.faults().bridge(notIn(sim, "c").subList(1, 8), far);
    sim.run(HALF);
    losePower(sim, "c");
    sim.run(HALF.dividedBy(2));
    return far;
  }

  @Test
  void aMemberThatRanBeforeTheCutKeepsItsOwnHold() {
    Simulation sim = threeZones(1);
    List<SimNode> far = loseZoneInTwoSteps(sim);

    sim.run(HALF);

    assertThat(sim.running()).anyMatch(node -> node.status(far.get(0)) == DEAD);
    assertThat(far).allSatisfy(each -> assertThat(sim.node(0).status(each)).isEqualTo(SUSPECT));
  }

  @Test
  void repeatedAccusationsOfHeldMembersCostNoSignatureChecks() {
    CountingSigner first = new CountingSigner("first");
    Simulation empty =
        new Simulation(1)
            .signing(spec ->
                spec.address().equals(Simulation.address(0))
                    ? first
                    : SimSigner.of(spec.id().toString()));
    Simulation sim = cluster(empty, "a", "b", "c");
    loseZoneInTwoSteps(sim);
    int before = first.verifications;

    sim.run(HALF);

    assertThat(first.verifications).isEqualTo(before);
  }
}
