package io.gossip.swim.join;

import static io.gossip.sim.TwoEnvironments.PRODUCTION;
import static io.gossip.sim.TwoEnvironments.STAGING;
import static io.gossip.swim.Clusters.grown;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.crypto.Key;
import io.gossip.crypto.Keyring;
import io.gossip.membership.AddressText;
import io.gossip.sim.Link;
import io.gossip.sim.NodeSpec;
import io.gossip.sim.Seeds;
import io.gossip.sim.SimNode;
import io.gossip.sim.Simulation;
import io.gossip.sim.TwoEnvironments;
import io.gossip.sim.TwoEnvironments.Seeding;
import io.gossip.swim.Seed;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Tests clusters of one name that use each other's former addresses. The simulator fails as soon as
 * a process sees a member of another environment.
 */
class StayingApartTest {
  private static final int SEEDS = 5;

  private static TwoEnvironments world(long seed, Seeding seeding) {
    return new TwoEnvironments(new Simulation(seed), seeding, 3);
  }

  private static SimNode leaves(Simulation sim, SimNode node) {
    node.leave();
    sim.run(ofSeconds(1));
    sim.stop(node);
    return node;
  }

  private static void staysApart(TwoEnvironments world, Duration time) {
    world.sim.run(time);
    world.runUntilEachIsWhole(ofSeconds(30));
  }

  @ParameterizedTest
  @EnumSource
  @DisplayName("a reused address alone does not join two clusters")
  void addressOfAMemberThatLeftGoesToTheOtherEnvironment(Seeding seeding) {
    Seeds.each(
        SEEDS,
        seed -> {
          TwoEnvironments world = world(seed, seeding);
          world.giveAddress(leaves(world.sim, world.sim.node(1)), STAGING);
          world.updateNames();
          staysApart(world, ofMinutes(2));
        });
  }

  @Test
  @DisplayName("records in a datagram for another process are not believed")
  void gossipForAMemberWhoseEndIsNotKnownYetReachesTheOtherEnvironment() {
    Seeds.each(
        SEEDS,
        seed -> {
          TwoEnvironments world = world(seed, Seeding.ADDRESS);
          Simulation sim = world.sim;
          sim.silence(sim.node(1));
          world.giveAddress(sim.node(1), STAGING);
          sim.start(sim.node(2).spec().withId("news").at(Simulation.address(9)));
          staysApart(world, ofSeconds(30));
        });
  }

  @Test
  void nameThatNoLongerResolvesLeadsToNoFormerAddress() {
    Seeds.each(
        SEEDS,
        seed -> {
          TwoEnvironments world = world(seed, Seeding.HEADLESS_NAME);
          world.sim.dns(TwoEnvironments.seedName(PRODUCTION), List.of());
          leaves(world.sim, world.sim.node(1));
          world.sim.run(ofMinutes(2));
          world.giveAddress(world.sim.node(1), STAGING);
          world.updateName(STAGING);
          staysApart(world, ofMinutes(2));
        });
  }

  @Test
  void nameServerThatRepeatsAnOldAnswerForHalfAMinuteJoinsNoClusters() {
    Seeds.each(
        SEEDS,
        seed -> {
          TwoEnvironments world = world(seed, Seeding.HEADLESS_NAME);
          world.giveAddress(leaves(world.sim, world.sim.node(1)), STAGING);
          world.updateName(STAGING);
          world.sim.run(ofSeconds(30));
          world.updateNames();
          staysApart(world, ofMinutes(1));
        });
  }

  @Test
  void equalSeedNamesProveNothing() {
    Seeds.each(
        SEEDS,
        seed -> {
          Simulation sim = new Simulation(seed).seed(new Seed("gossip", Simulation.PORT));
          sim.dns("gossip", List.of(Simulation.address(0).getAddress()));
          sim.nodes(3).runUntilConverged(ofSeconds(10));
          sim.dns("gossip", List.of()); // as in a namespace that has no other member
          SimNode former = leaves(sim, sim.node(2));
          SimNode other = sim.replace(former, former.spec().inEnvironment(STAGING));
          sim.run(ofMinutes(1));
          assertThat(other.view().members()).hasSize(1);
        });
  }

  @Test
  void laptopThatStartsAgainWithLocalhostOrWithoutSeedsIsNotFetchedBack() {
    Seed localhost = new Seed("127.0.0.1", Simulation.PORT);
    for (List<Seed> seeds : List.of(List.of(localhost), List.<Seed>of())) {
      Seeds.each(
          SEEDS,
          seed -> {
            Simulation sim = new Simulation(seed).seeds(1);
            Seed shared = sim.spec(0).seeds().get(0);
            for (int i = 0; i < 3; i++) {
              sim.start(sim.spec(i).withSeeds(List.of(localhost, shared)));
            }
            sim.runUntilConverged(ofSeconds(10));
            SimNode former = leaves(sim, sim.node(2));
            NodeSpec atHome = former.spec().withSeeds(seeds).inEnvironment("laptop");
            SimNode laptop = sim.replace(former, atHome);
            sim.run(ofMinutes(1));
            assertThat(laptop.view().members()).hasSize(1);
          });
    }
  }

  @Test
  void bothSidesSayThatTheyStayApartUntilTheOtherProcessIsGone() {
    TwoEnvironments world = world(1, Seeding.ADDRESS);
    Simulation sim = world.sim;
    SimNode reuser = world.giveAddress(leaves(sim, sim.node(1)), STAGING);
    sim.run(ofMinutes(5));

    assertThat(sim.node(0).problems())
        .singleElement()
        .asString()
        .contains(AddressText.of(reuser.address()), "gossip.cluster-name", "gossip.seeds");
    assertThat(reuser.problems())
        .singleElement()
        .asString()
        .contains(AddressText.of(sim.node(0).address()));
    assertThat(sim.node(3).problems()).isEmpty();

    leaves(sim, reuser);
    sim.run(ofMinutes(3));
    assertThat(sim.node(0).problems()).isEmpty();
  }

  @Test
  void restartedMemberOfTheOwnClusterIsNoProblem() {
    Seeds.each(
        SEEDS,
        seed -> {
          Simulation sim = grown(seed, 4);
          sim.replace(leaves(sim, sim.node(0)), sim.spec(0).withId("first").withSeeds(List.of()));
          for (int second = 0; second < 30; second++) {
            sim.run(ofSeconds(1));
            sim.running().forEach(node -> assertThat(node.problems()).isEmpty());
          }
          assertThat(sim.converged()).isTrue();
        });
  }

  @ParameterizedTest
  @EnumSource
  @Tag("slow")
  void environmentsThatExchangeAddressesAgainAndAgainStayApartAndWhole(Seeding seeding) {
    Seeds.each(
        12,
        seed -> {
          Simulation sim = new Simulation(seed);
          if (seed % 3 == 1) {
            sim.signing();
          } else if (seed % 3 == 2) {
            sim.sealing(Keyring.of(Key.of(new byte[32])));
          }
          TwoEnvironments world = new TwoEnvironments(sim, seeding, 3 + sim.random().nextInt(6));
          sim.links(Link.lan().withLoss(seed % 2 == 0 ? 0 : 0.05));
          for (int i = 0; i < 8; i++) {
            world.exchangeAddresses();
            sim.run(ofMillis(sim.random().nextInt(10_000)));
          }
          sim.links(Link.lan());
          staysApart(world, ofSeconds(30));
        });
  }
}
