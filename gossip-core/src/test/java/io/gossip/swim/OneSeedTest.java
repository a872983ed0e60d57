package io.gossip.swim;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.sim.Seeds;
import io.gossip.sim.SimNode;
import io.gossip.sim.Simulation;
import io.gossip.swim.SwimStats.Counter;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests clusters whose only seed returns, or starts late. */
class OneSeedTest {

  /** The time for which an application that is alone waits before it is ready. */
  private static final Duration UNTIL_READY = Duration.ofMillis(500);

  private static final Seed NAME = new Seed("seed", Simulation.PORT);

  @ParameterizedTest
  @CsvSource({"2, 3", "2, 45", "3, 900", "10, 3", "10, 45"})
  void aSeedThatReturnsIsFoundBeforeItIsReady(int members, int secondsAway) {
    Seeds.each(
        6,
        seed -> {
          Simulation sim = joined(new Simulation(seed).seeds(1), members);
          SimNode old = sim.node(0);
          if (seed % 2 == 0) {
            leave(sim, old);
          } else {
            sim.crash(old);
            sim.runUntilConverged(Duration.ofSeconds(30));
          }
          sim.run(Duration.ofSeconds(secondsAway));

          awaitFound(sim, sim.replace(old, old.spec().withId("new")), UNTIL_READY);
        });
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 9})
  void soIsOneThatStartsLate(int others) {
    Seeds.each(
        6,
        seed -> {
          Simulation sim = new Simulation(seed).seeds(1);
          for (int i = 1; i <= others; i++) {
            sim.start(sim.spec(i));
          }
          sim.run(Duration.ofSeconds(45));

          sim.start(sim.spec(0));

          sim.runUntil(
              "all have joined",
              () -> sim.running().stream().allMatch(node -> node.view().members().size() > 1),
              UNTIL_READY);
        });
  }

  @Test
  void soIsOneBehindAVirtualAddress() {
    Seeds.each(
        6,
        seed -> {
          InetSocketAddress virtual = Simulation.address(0xFF0000);
          Simulation sim = new Simulation(seed);
          sim.seed(new Seed(virtual.getAddress().getHostAddress(), Simulation.PORT));
          sim.paths().balance(virtual, List.of(Simulation.address(0)));
          SimNode old = joined(sim, 3).node(0);
          leave(sim, old);
          sim.run(Duration.ofSeconds(20));

          awaitFound(sim, sim.replace(old, old.spec().withId("new")), UNTIL_READY);
        });
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 5})
  void aSeedAtANewAddressIsFoundWithinFiveSecondsAfterItsNameHasFollowed(int members) {
    Seeds.each(
        10,
        seed -> {
          Simulation sim = new Simulation(seed).seed(NAME);
          sim.dns(NAME.host(), List.of(Simulation.address(0).getAddress()));
          leave(sim, joined(sim, members).node(0));

          sim.dns(NAME.host(), List.of(Simulation.address(50).getAddress()));

          awaitFound(sim, sim.start(sim.spec(50)), Duration.ofSeconds(5));
        });
  }

  @Test
  void whileTheSeedIsPresentNobodyAsksForIt() {
    Simulation sim = joined(new Simulation(1).seeds(1), 5);
    long before = attempts(sim.running());

    sim.run(Duration.ofMinutes(5));

    assertThat(attempts(sim.running())).isEqualTo(before);
  }

  @Test
  void theSearchSlowsDownWhenDepartedMembersAreForgotten() {
    Simulation sim =
        joined(
            new Simulation(1).seeds(1).config(c -> c.departedRetention(Duration.ofMinutes(2))), 4);
    leave(sim, sim.node(0));
    sim.run(Duration.ofSeconds(125));
    long before = attempts(sim.running());

    sim.run(Duration.ofMinutes(5));

    assertThat(attempts(sim.running()) - before).as("three members, each 30 s").isBetween(20L, 45L);
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 5, 10})
  void eachSearchingMemberAsksTheNameServerAboutEveryThreeSeconds(int members) {
    Simulation sim = new Simulation(1).seed(NAME);
    sim.dns(NAME.host(), List.of(Simulation.address(0).getAddress()));
    leave(sim, joined(sim, members).node(0));
    long before = sim.lookUps();

    sim.run(Duration.ofMinutes(5));

    assertThat((sim.lookUps() - before) / (members - 1)).isBetween(90L, 120L);
  }

  @Test
  void aProcessThatDoesNotAcceptTheNodeIsAskedSeldom() {
    Simulation sim = new Simulation(1).seeds(1);
    sim.pause(sim.start(sim.spec(0)));
    SimNode joiner = sim.start(sim.spec(1));

    sim.run(Duration.ofMinutes(5));

    assertThat(attempts(List.of(joiner))).isLessThan(25);
  }

  /** For 6,000, add {@code -Dmembers=6000 -Dtest-jvm=-Xmx8g}. */
  @Test
  @Tag("slow")
  void aLargeClusterDoesNotFloodASeedThatReturns() {
    int members = Integer.getInteger("members", 1_000);
    Simulation sim =
        new Simulation(1).seeds(2).keepEvents(false).watchFullyOneIn(1_000).assembled(members);
    SimNode old = sim.node(0);
    sim.run(Duration.ofSeconds(1));
    leave(sim, sim.node(1));
    leave(sim, old);
    sim.run(Duration.ofSeconds(5));
    List<SimNode> others = List.copyOf(sim.running());
    long before = attempts(others);
    sim.run(Duration.ofSeconds(10));
    long searched = attempts(others);

    awaitFound(sim, sim.replace(old, old.spec().withId("new")), Duration.ofSeconds(5));
    sim.run(Duration.ofSeconds(3));

    assertThat(searched - before).as("attempts in ten seconds").isBetween(1L, 600L);
    assertThat(attempts(others) - searched).as("attempts after the return").isLessThan(64);
  }

  private static Simulation joined(Simulation sim, int members) {
    sim.nodes(members).runUntilConverged(Duration.ofSeconds(10));
    return sim.run(Duration.ofSeconds(40));
  }

  private static void leave(Simulation sim, SimNode node) {
    node.leave();
    sim.run(Duration.ofSeconds(1));
    sim.stop(node);
  }

  private static void awaitFound(Simulation sim, SimNode seed, Duration limit) {
    sim.runUntil("the seed is found", () -> seed.view().members().size() > 1, limit);
  }

  private static long attempts(List<SimNode> nodes) {
    return nodes.stream().mapToLong(node -> node.stats().count(Counter.JOINS_ATTEMPTED)).sum();
  }
}
