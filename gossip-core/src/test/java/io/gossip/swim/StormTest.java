package io.gossip.swim;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.crypto.Key;
import io.gossip.crypto.Keyring;
import io.gossip.membership.MemberStatus;
import io.gossip.sim.Seeds;
import io.gossip.sim.SimNode;
import io.gossip.sim.Simulation;
import io.gossip.swim.SwimStats.Counter;
import io.gossip.wire.MessageType;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Tests clusters in which many members start or change at once. */
class StormTest {
  /** About as much as a Spring application announces. */
  private static final Map<String, String> SERVICE = Map.of("service", "x".repeat(300));

  @Test
  void membersThatStartAtOneSeedKnowEachOtherWithinASecond() {
    Seeds.each(
        5,
        seed -> new Simulation(seed).seeds(1).nodes(64).runUntilConverged(Duration.ofSeconds(1)));
  }

  @Test
  void servicesThatStartTogetherDoNotWaitForTheBroadcastsOfTheirSeed() {
    Seeds.each(
        5,
        seed -> {
          Simulation sim = new Simulation(seed).seeds(1).initialState(SERVICE);
          for (int i = 0; i < 20; i++) {
            sim.run(Duration.ofMillis(2)).add();
          }
          sim.runUntilConverged(Duration.ofMillis(600));
        });
  }

  @Test
  void aSeedWithoutSeedsOfItsOwnSendsNoJoinerAway() {
    Simulation sim = new Simulation(1).seeds(1);
    SimNode founder = sim.start(sim.spec(0).withSeeds(List.of()));
    for (int i = 0; i < 60; i++) {
      sim.run(Duration.ofMillis(2)).add();
    }

    sim.runUntilConverged(Duration.ofSeconds(1));

    assertThat(founder.stats().count(Counter.JOINERS_REFUSED)).isZero();
  }

  @Test
  void encryptingMembersThatStartTogetherGetEachStateLessThanTwice() {
    Seeds.each(
        3,
        seed -> {
          Simulation sim =
              new Simulation(seed)
                  .sealing(Keyring.of(Key.of(new byte[32])))
                  .initialState(SERVICE)
                  .nodes(100);

          sim.runUntilConverged(Duration.ofSeconds(4));

          assertThat(sent(sim.run(Duration.ofSeconds(5)), MessageType.STATE))
              .isLessThan(2 * 100 * 99);
        });
  }

  @Test
  void signedStatesThatAreLargerThanABurstOfPacketsArrive() {
    Map<String, String> state = new TreeMap<>();
    for (int key = 0; key < 8; key++) {
      state.put("key" + key, "x".repeat(1_000));
    }

    Seeds.each(
        4,
        seed ->
            new Simulation(seed)
                .signing()
                .initialState(state)
                .nodes(16)
                .runUntilConverged(Duration.ofSeconds(30)));
  }

  @Test
  void changesOfAllMembersAtOnceArriveWithinThreeSeconds() {
    Seeds.each(
        3,
        seed -> {
          Simulation sim =
              new Simulation(seed).initialState(SERVICE).assembled(100).run(Duration.ofSeconds(5));

          sim.nodes().forEach(node -> node.put("weight", "5"));

          sim.runUntilConverged(Duration.ofSeconds(3));
        });
  }

  @Test
  void aJoinerGetsTheViewFromOneOfItsThreeSeeds() {
    Simulation sim = Clusters.grown(1, 20);

    SimNode joiner = sim.add();
    sim.run(Duration.ofSeconds(1));

    assertThat(joiner.view().members()).hasSize(21);
    assertThat(joiner.stats().received(MessageType.PAGE)).isEqualTo(1);
  }

  @Test
  void aJoinerAsksTheNextSeedIfTheFirstOneSendsNoPage() {
    Simulation sim = Clusters.grown(1, 20);
    sim.faults().starve(sim.nodes().subList(1, 3), Duration.ofMillis(5));
    SimNode joiner = sim.add();
    while (joiner.stats().sent(MessageType.PAGE_REQUEST) == 0) {
      sim.run(Duration.ofNanos(1_000));
    }

    sim.pause(sim.node(0));
    sim.run(Duration.ofMillis(350));

    assertThat(joiner.view().members()).hasSize(21);
    assertThat(joiner.stats().sent(MessageType.PAGE_REQUEST)).isGreaterThan(1);
  }

  @Test
  void aMemberThatLeavesAtAnyMomentOfItsJoinIsNotTakenForDead() {
    Simulation sim = Clusters.grown(1, 8);
    List<SimNode> members = List.copyOf(sim.nodes());
    for (int micros = 0; micros < 8_000; micros += 200) {
      SimNode joiner = sim.add();
      sim.run(Duration.ofNanos(micros * 1_000L));

      joiner.leave();
      sim.run(Duration.ofMillis(10)).stop(joiner);
      sim.run(Duration.ofSeconds(3));

      assertThat(members)
          .allSatisfy(node -> assertThat(node.status(joiner)).isIn(null, MemberStatus.LEFT));
    }
  }

  @Test
  void aCrashInAStormIsKnownWithinASecond() {
    Seeds.each(
        3,
        seed -> {
          Simulation sim =
              new Simulation(seed).initialState(SERVICE).assembled(60).run(Duration.ofSeconds(5));
          SimNode victim = sim.node(30);
          List<SimNode> others = Clusters.others(sim, victim);
          sim.nodes(60).run(Duration.ofMillis(200));

          sim.crash(victim);

          sim.runUntil(
              "all know",
              () -> others.stream().allMatch(node -> node.status(victim) == MemberStatus.DEAD),
              Duration.ofSeconds(1));
        });
  }

  @Test
  void afterAStormMembersSendOnlyTheirProbes() {
    Simulation sim = new Simulation(1).initialState(SERVICE).nodes(64).run(Duration.ofSeconds(10));
    long before = datagrams(sim);

    sim.run(Duration.ofSeconds(10));

    assertThat(datagrams(sim) - before).isEqualTo(64 * 10 * 2);
  }

  private static long sent(Simulation sim, MessageType type) {
    return sim.nodes().stream().mapToLong(node -> node.stats().sent(type)).sum();
  }

  private static long datagrams(Simulation sim) {
    return sim.nodes().stream().mapToLong(node -> node.stats().count(Counter.DATAGRAMS_SENT)).sum();
  }
}
