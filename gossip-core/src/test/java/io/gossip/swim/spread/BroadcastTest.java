package io.gossip.swim.spread;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.membership.MemberStatus;
import io.gossip.sim.Link;
import io.gossip.sim.Seeds;
import io.gossip.sim.SimNode;
import io.gossip.sim.Simulation;
import io.gossip.sim.Topology;
import io.gossip.swim.Clusters;
import io.gossip.swim.SwimReport;
import io.gossip.swim.SwimStats;
import io.gossip.swim.SwimStats.Counter;
import io.gossip.wire.MessageType;
import java.time.Duration;
import java.util.List;
import java.util.function.ToLongFunction;
import org.junit.jupiter.api.Test;

/** The range broadcast in simulated clusters. The first gossip round comes only after 200 ms. */
class BroadcastTest {

  private static final int SEEDS = 3;

  private static Simulation cluster(long seed) {
    return new Simulation(seed).assembled(64).run(ofSeconds(3));
  }

  private static void allLearnAChange(Simulation sim, List<SimNode> nodes, Duration within) {
    SimNode owner = sim.node(0);
    owner.put("a", "b");
    sim.runUntil(
        "known",
        () -> nodes.stream().allMatch(node -> node.stateOf(owner).containsKey("a")),
        within);
  }

  private static long sum(Simulation sim, ToLongFunction<SwimStats> count) {
    return sim.nodes().stream().map(SimNode::stats).mapToLong(count).sum();
  }

  @Test
  void changeReachesEachMemberByOneRangeAndTwoRumors() {
    Seeds.each(
        SEEDS,
        seed -> {
          Simulation sim = cluster(seed);
          allLearnAChange(sim, sim.nodes(), ofMillis(10));
          sim.run(ofSeconds(3));
          assertThat(sum(sim, stats -> stats.received(MessageType.RANGE))).isEqualTo(63);
          assertThat(sum(sim, stats -> stats.received(MessageType.STATE)) / 63.0).isLessThan(3.5);
        });
  }

  @Test
  void rangesOfSilentMembersGoToOthers() {
    Seeds.each(
        SEEDS,
        seed -> {
          Simulation sim = cluster(seed);
          sim.nodes().subList(50, 64).forEach(sim::silence);
          sim.node(0).settings().write("a", "b");
          sim.run(ofMillis(450));
          assertThat(sim.running().subList(1, 50))
              .allSatisfy(
                  node -> assertThat(node.stats().received(MessageType.RANGE)).isPositive());
        });
  }

  @Test
  void newsCrossesIntoEachRegionOnce() {
    Topology topology =
        new Topology()
            .region("eu", 2, 15)
            .region("us", 2, 15)
            .sameRegion(Link.lan())
            .betweenRegions(Link.even(ofMillis(40)));
    Simulation sim = new Simulation(1).topology(topology).assembled(60).run(ofSeconds(20));
    allLearnAChange(sim, sim.nodes(), ofMillis(50));
    String home = Topology.regionOf(sim.node(0).self().zone());
    assertThat(
            sim.nodes().stream()
                .filter(node -> Topology.regionOf(node.self().zone()).equals(home))
                .mapToLong(node -> node.stats().sent(MessageType.RANGE))
                .sum())
        .isEqualTo(29 + 1);
  }

  @Test
  void onlyOneOfTheSeedsBroadcastsANewcomer() {
    Seeds.each(
        SEEDS,
        seed -> {
          Simulation sim = cluster(seed);
          SimNode newcomer = sim.add();
          sim.runUntil(
              "known",
              () -> sim.nodes().stream().allMatch(node -> node.sees(newcomer)),
              ofMillis(20));
          sim.run(ofSeconds(1));
          assertThat(sum(sim, stats -> stats.count(Counter.BROADCASTS))).isEqualTo(1);
        });
  }

  @Test
  void leaveCountsExactlyTheMembersThatKnowItAlsoUnderLoss() {
    Seeds.each(
        SEEDS,
        seed -> {
          Simulation sim = cluster(seed).links(Link.lan().withLoss(0.1));
          sim.nodes().subList(60, 64).forEach(sim::pause);
          sim.node(0).leave();
          sim.runUntil("left", () -> sim.node(0).phase() == SwimReport.Phase.LEFT, ofSeconds(4));
          assertThat(sim.node(0).leaveConfirmed()).isEqualTo(59);
        });
  }

  @Test
  void newsBeyondTheLimitOfTheClusterGoesByGossip() {
    int clusters = 8;
    long broadcasts = 0;
    long capped = 0;
    for (int seed = 1; seed <= clusters; seed++) {
      Simulation sim = cluster(seed);
      for (int i = 0; i < 128; i++) {
        sim.node(i % 64).put("n", "" + i);
        sim.run(ofMillis(2));
      }
      sim.runUntilConverged(ofSeconds(5));
      broadcasts += sum(sim, stats -> stats.count(Counter.BROADCASTS));
      capped += sum(sim, stats -> stats.count(Counter.BROADCASTS_CAPPED));
    }
    assertThat(broadcasts / clusters).isBetween(50L, 70L);
    assertThat(capped / clusters).isGreaterThan(50);
  }

  @Test
  void memberThatTheWriterCannotReachIsToldThroughAnother() {
    Seeds.each(
        SEEDS,
        seed -> {
          Simulation sim = Clusters.grown(seed, 4);
          sim.paths().cut(sim.node(0).address(), sim.node(3).address());
          sim.node(0).settings().write("a", "b");
          sim.run(ofMillis(120));
          assertThat(sim.node(3).settings().values()).containsKey("a");
        });
  }

  @Test
  void membersThatTheSenderCannotReachAreToldThroughOneThatHasAnswered() {
    Seeds.each(
        10,
        seed -> {
          Simulation sim = new Simulation(seed).assembled(8).run(ofSeconds(5));
          SimNode publisher = sim.node(0);
          List<SimNode> unreachable = sim.nodes().subList(2, 8);
          sim.faults().oneWay(List.of(publisher), unreachable);
          publisher.leave();
          sim.run(ofMillis(120));

          assertThat(unreachable)
              .allSatisfy(node -> assertThat(node.status(publisher)).isEqualTo(MemberStatus.LEFT));
        });
  }

  @Test
  void copiesForRelaysStayWithinTheBandwidth() {
    Simulation sim = new Simulation(1).config(config -> config.bandwidth(8_192)).assembled(3);
    SimNode writer = sim.run(ofSeconds(3)).node(0);
    sim.faults().oneWay(List.of(writer), List.of(sim.node(1)));

    writer.settings().write("k0", "v".repeat(800));
    writer.settings().write("k1", "v".repeat(800));
    sim.run(ofSeconds(8)); // the simulator checks the bytes of each second

    assertThat(sim.node(1).settings().values()).containsOnlyKeys("k0", "k1");
  }

  @Test
  void crashIsKnownBeforeAnyGossipRoundAlsoWhereMembersSign() {
    Seeds.each(
        SEEDS,
        seed -> {
          Simulation sim = new Simulation(seed).signing().nodes(24).run(ofSeconds(10));
          SimNode victim = sim.node(7);
          sim.crash(victim);
          sim.run(ofMillis(150));
          assertThat(sim.running())
              .allSatisfy(node -> assertThat(node.status(victim)).isEqualTo(MemberStatus.DEAD));
        });
  }
}
