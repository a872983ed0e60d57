package io.gossip.swim;

import static io.gossip.swim.Clusters.grown;

import io.gossip.crypto.Key;
import io.gossip.crypto.Keyring;
import io.gossip.sim.Seeds;
import io.gossip.sim.SimNode;
import io.gossip.sim.SimSigner;
import io.gossip.sim.Simulation;
import java.time.Duration;
import java.util.List;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests clusters whose listed seeds are gone for good, while members start again at their
 * addresses.
 */
class SeedsGoneTest {

  private static final Duration LONGEST = Duration.ofSeconds(30);

  private static Simulation withoutItsSeed(long seed, int nodes, UnaryOperator<Simulation> setup) {
    Simulation sim = setup.apply(new Simulation(seed).seeds(1)).nodes(nodes);
    sim.runUntilConverged(Duration.ofSeconds(10));
    sim.run(Duration.ofSeconds(5));
    sim.crash(sim.node(0));
    sim.runUntilConverged(Duration.ofSeconds(30));
    return sim;
  }

  private static void crashedMemberIsBack(long seed, UnaryOperator<Simulation> setup) {
    Simulation sim = withoutItsSeed(seed, 4, setup);
    SimNode crashed = sim.node(1);
    sim.crash(crashed);
    sim.run(Duration.ofSeconds(seed % 20));
    sim.restart(crashed);
    sim.runUntilConverged(LONGEST);
  }

  private static void leaverIsBack(long seed, UnaryOperator<Simulation> setup) {
    Simulation sim = withoutItsSeed(seed, 4, setup);
    SimNode leaver = sim.node(1);
    leaver.leave();
    sim.run(Duration.ofSeconds(4));
    sim.stop(leaver);
    sim.run(Duration.ofMinutes(seed % 50));
    sim.replace(leaver, leaver.spec().withId("another"));
    sim.runUntilConverged(LONGEST);
  }

  @Test
  void memberThatCrashedIsBackSoon() {
    Seeds.each(30, seed -> crashedMemberIsBack(seed, setup -> setup));
  }

  @Test
  void memberThatLeftIsBackSoonWithAnotherId() {
    Seeds.each(30, seed -> leaverIsBack(seed, setup -> setup));
  }

  @Test
  void membersThatSignAreBackSoon() {
    UnaryOperator<Simulation> signing =
        setup -> setup.signing(spec -> SimSigner.of(spec.id().value()).lasting());
    Seeds.each(5, seed -> crashedMemberIsBack(seed, signing));
    Seeds.each(5, seed -> leaverIsBack(seed, signing));
  }

  @Test
  void membersThatEncryptAreBackSoon() {
    Keyring keys = Keyring.of(Key.of(new byte[32]));
    Seeds.each(5, seed -> crashedMemberIsBack(seed, setup -> setup.sealing(keys)));
    Seeds.each(5, seed -> leaverIsBack(seed, setup -> setup.sealing(keys)));
  }

  @ParameterizedTest
  @ValueSource(ints = {10, 25, 40})
  void oneRemainingMemberBringsAllOthersBack(int secondsAway) {
    Seeds.each(
        5,
        seed -> {
          Simulation sim = withoutItsSeed(seed, 12, setup -> setup);
          List<SimNode> others = List.copyOf(sim.nodes().subList(1, 11));
          others.forEach(sim::crash);
          sim.run(Duration.ofSeconds(secondsAway));
          others.forEach(sim::restart);
          sim.runUntilConverged(LONGEST);
        });
  }

  @Test
  void clusterReplacedDuringACutIsFoundByTheOnlyMemberThatKnewIt() {
    Seeds.each(
        5,
        seed -> {
          Simulation sim = grown(seed, 8);
          List<SimNode> there = List.copyOf(sim.nodes().subList(0, 4));
          sim.partition(there, sim.nodes().subList(4, 8));
          sim.run(Duration.ofMinutes(6));
          there.forEach(old -> replaceWithSeed(sim, old, there.get(0)));
          sim.nodes().subList(4, 7).forEach(old -> replaceWithSeed(sim, old, sim.node(7)));
          sim.run(Duration.ofSeconds(30));
          sim.heal();
          sim.runUntilConverged(LONGEST);
        });
  }

  private static void replaceWithSeed(Simulation sim, SimNode old, SimNode seed) {
    String host = seed.address().getAddress().getHostAddress();
    sim.replace(
        old,
        old.spec().withId("new-" + old.id()).withSeeds(List.of(new Seed(host, Simulation.PORT))));
  }
}
