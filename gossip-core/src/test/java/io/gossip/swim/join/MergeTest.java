package io.gossip.swim.join;

import static io.gossip.swim.Clusters.grown;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.sim.Seeds;
import io.gossip.sim.SimNode;
import io.gossip.sim.Simulation;
import io.gossip.swim.Merge;
import io.gossip.swim.Merge.Reason;
import io.gossip.swim.Seed;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests that what belongs together finds together, and that each such merge is reported. */
class MergeTest {
  private static final int SEEDS = 5;
  private static final Duration LONGEST = ofSeconds(30);

  private static List<Reason> reasons(Simulation sim) {
    return sim.running().stream()
        .flatMap(node -> node.merges().stream())
        .map(Merge::reason)
        .distinct()
        .toList();
  }

  private static Seed seedAt(int index) {
    return new Seed(Simulation.address(index).getAddress().getHostAddress(), Simulation.PORT);
  }

  @Test
  void startOfAMemberIsNoMerge() {
    Seeds.each(
        SEEDS,
        seed -> {
          Simulation sim = grown(seed, 5).run(ofSeconds(5));
          sim.nodes(20).run(LONGEST);
          assertThat(sim.nodes().subList(5, 25)).allMatch(node -> node.merges().isEmpty());
        });
  }

  @Test
  void restartedMemberIsBackThroughTheNameOfASeedThatHasJustEnded() {
    Seeds.each(
        SEEDS,
        seed -> {
          Simulation sim = new Simulation(seed).seed(new Seed("seed.test", Simulation.PORT));
          sim.dns("seed.test", List.of(Simulation.address(0).getAddress()));
          sim.nodes(4).runUntilConverged(LONGEST);
          sim.crash(sim.node(0));
          sim.restart(sim.node(1));
          sim.runUntilConverged(ofSeconds(15));
          assertThat(reasons(sim)).contains(Reason.COMMON_SEED);
        });
  }

  @Test
  void memberThatJoinedDuringACutIsFoundThroughAMemberThatBothKnow() {
    Seeds.each(
        SEEDS,
        seed -> {
          Simulation sim = new Simulation(seed).seeds(1).nodes(3);
          sim.runUntilConverged(LONGEST);
          SimNode bridge = sim.node(2);
          sim.partition(sim.nodes().subList(0, 1), sim.nodes().subList(1, 3));
          sim.run(LONGEST);
          sim.replace(sim.node(1), sim.spec(1).withId("late").withSeeds(List.of(seedAt(2))));
          sim.run(ofSeconds(5));
          sim.crash(bridge);
          sim.run(ofSeconds(10));
          sim.heal();
          sim.runUntilConverged(LONGEST);
          assertThat(reasons(sim)).containsExactly(Reason.COMMON_MEMBER);
        });
  }

  @Test
  void firstNodeWithoutSeedsIsFoundSoonAfterItsRestartAtAnyOfItsAddresses() {
    Seeds.each(
        SEEDS,
        seed -> {
          Simulation sim = new Simulation(seed).seed(seedAt(90));
          sim.paths().balance(Simulation.address(90), List.of(Simulation.address(0)));
          SimNode first = sim.start(sim.spec(0).withSeeds(List.of()));
          sim.nodes(3).runUntilConverged(LONGEST);
          sim.run(ofSeconds(5)).restart(first);
          sim.runUntilConverged(ofSeconds(10));
          assertThat(reasons(sim)).containsExactly(Reason.OWN_SEED);
        });
  }

  @Test
  void joinerWithSeedsInTwoClustersReportsThatItMergesThem() {
    Seeds.each(
        SEEDS,
        seed -> {
          Simulation sim = new Simulation(seed);
          for (int i = 0; i < 4; i++) {
            sim.start(sim.spec(i).withSeeds(List.of(seedAt(i % 2))));
          }
          sim.run(ofSeconds(5));
          SimNode joiner = sim.start(sim.spec(4).withSeeds(List.of(seedAt(0), seedAt(1))));
          sim.runUntilConverged(LONGEST);
          assertThat(joiner.merges()).extracting(Merge::reason).containsExactly(Reason.OWN_SEED);
        });
  }
}
