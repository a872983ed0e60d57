package io.gossip.swim.join;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.sim.Seeds;
import io.gossip.sim.SimDirectory;
import io.gossip.sim.SimNode;
import io.gossip.sim.Simulation;
import io.gossip.swim.Seed;
import io.gossip.swim.SwimReport.Phase;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class SeedSourceTest {

  private static final class World {
    final Simulation sim;
    final SimDirectory directory;

    World(long seed) {
      sim = new Simulation(seed);
      directory = new SimDirectory(sim, sim.spec(0).environment());
    }

    SimNode start() {
      return sim.start(sim.spec(sim.nodes().size()).withSeeds(List.of()));
    }

    List<SimNode> start(int count) {
      return Stream.generate(this::start).limit(count).toList();
    }

    void addDeadEntries(int count, int index) {
      for (int i = 1; i <= count; i++) {
        directory.entries.add(index, new ListedProcess(i, Simulation.address(5_000 + i)));
      }
    }

    void assertOneClusterWithin(Duration limit) {
      sim.runUntilConverged(limit);
      assertThat(sim.falseDeaths()).isEmpty();
    }
  }

  @Test
  void twentyNodesThatStartTogetherFormOneCluster() {
    Seeds.each(
        20,
        seed -> {
          World world = new World(seed);
          world.start(20);
          world.assertOneClusterWithin(Duration.ofSeconds(5));
        });
  }

  @Test
  @Tag("slow")
  void fiveHundredFormOneClusterAndThenReadAsSeldomAsAFew() {
    World world = new World(1);
    world.sim.keepEvents(false).watchFullyOneIn(50);
    for (int i = 0; i < 10; i++) {
      world.start(50);
      world.sim.run(Duration.ofSeconds(1));
    }
    world.assertOneClusterWithin(Duration.ofSeconds(30));
    world.sim.run(Duration.ofSeconds(40));
    world.directory.reads = 0;
    world.sim.run(Duration.ofSeconds(60));
    assertThat(world.directory.reads).isBetween(1, 30);
  }

  @Test
  void thousandDeadEntriesBehindALivingOneDoNotDelayAJoin() {
    Seeds.each(
        3,
        seed -> {
          World world = new World(seed);
          world.start(3);
          world.sim.run(Duration.ofMinutes(1));
          world.addDeadEntries(1_000, 1);
          world.start();
          world.assertOneClusterWithin(Duration.ofMillis(500));
        });
  }

  @Test
  void searchReachesTheEndOfALongListThoughNewListsArrive() {
    World world = new World(1);
    world.addDeadEntries(1_000, 0);
    SimNode node = world.start();
    assertThat(node.phase()).isEqualTo(Phase.JOINING);
    world.sim.run(Duration.ofSeconds(15));
    assertThat(node.phase()).isEqualTo(Phase.ALONE);
    assertThat(node.problems())
        .singleElement()
        .asString()
        .contains("no other member", "no connection", "expire");
    world.directory.entries.clear();
    world.sim.run(Duration.ofSeconds(15));
    assertThat(node.problems()).isEmpty();
  }

  @Test
  void twoClustersThatBeganApartBecomeOne() {
    Seeds.each(
        5,
        seed -> {
          World world = new World(seed);
          List<SimNode> left = world.start(6);
          world.sim.partition(left, world.start(6));
          world.sim.run(Duration.ofMinutes(2));
          assertThat(left.get(0).view().members()).hasSize(6);
          world.sim.heal();
          world.assertOneClusterWithin(Duration.ofMinutes(1));
          assertThat(world.sim.nodes()).anyMatch(node -> !node.merges().isEmpty());
        });
  }

  @Test
  void aCopyOfTheSourceLeadsNoOtherEnvironmentIntoTheCluster() {
    Seeds.each(
        5,
        seed -> {
          World world = new World(seed);
          List<SimNode> production = world.start(3);
          world.assertOneClusterWithin(Duration.ofSeconds(5));
          new SimDirectory(world.sim, "staging").entries.addAll(world.directory.entries);

          List<SimNode> staging =
              Stream.of(3, 4)
                  .map(index -> world.sim.spec(index).withSeeds(List.of()).inEnvironment("staging"))
                  .map(world.sim::start)
                  .toList();
          world.sim.run(Duration.ofMinutes(1));

          assertThat(production).allMatch(node -> node.view().members().size() == 3);
          assertThat(staging).allMatch(node -> node.view().members().size() == 2);
        });
  }

  @Test
  void aNodeThatIsRefusedForItsMissingEntrySaysWhy() {
    World world = new World(1);
    world.start();
    world.sim.run(Duration.ofSeconds(5));
    new SimDirectory(world.sim, "staging").entries.addAll(world.directory.entries);

    SimNode copy = world.sim.start(world.sim.spec(1).withSeeds(List.of()).inEnvironment("staging"));
    world.sim.run(Duration.ofSeconds(30));

    assertThat(copy.problems()).singleElement().asString().contains("no entry of your node");
  }

  @Test
  void nodesNameASourceThatIsAwayAndJoinSoonAfterItsReturn() {
    World world = new World(1);
    world.directory.isAway = true;
    SimNode node = world.start(3).get(0);
    world.sim.run(Duration.ofMinutes(5));
    assertThat(node.phase()).isEqualTo(Phase.JOINING);
    assertThat(node.problems()).singleElement().asString().contains("Source directory: it is away");
    world.directory.isAway = false;
    world.assertOneClusterWithin(Duration.ofSeconds(8));
  }

  @Test
  void addressWithoutAProcessIsASeedOnlyWhileItIsListed() {
    World world = new World(1);
    SimNode node = world.start();
    for (String host : List.of("first", "second")) {
      world.directory.seeds = List.of(new Seed(host, 1));
      world.sim.run(Duration.ofSeconds(7));
      assertThat(node.report().seeds())
          .extracting(seed -> seed.seed().host())
          .containsExactly(host);
    }
    world.directory.isAway = true;
    world.sim.run(Duration.ofSeconds(7));
    assertThat(node.report().seeds()).isEmpty();
  }
}
