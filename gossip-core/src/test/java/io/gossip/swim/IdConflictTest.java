package io.gossip.swim;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.membership.MemberStatus;
import io.gossip.membership.MembershipEvent;
import io.gossip.sim.Published;
import io.gossip.sim.Seeds;
import io.gossip.sim.SimNode;
import io.gossip.sim.Simulation;
import io.gossip.swim.SwimReport.Phase;
import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests two processes with one id, and processes that started with a wrong clock. */
class IdConflictTest {

  private static final long TWO_YEARS = Duration.ofDays(730).toMillis();

  @Test
  void memberThatGaveWayComesBackWhenTheOtherProcessIsGone() {
    SingleNodeHarness harness = new SingleNodeHarness();
    SingleNodeHarness.Actor b = harness.member("b");
    SingleNodeHarness.Actor copy = harness.stranger("self");
    copy.generation += 1_000_000;

    b.says(copy.alive());
    assertThat(harness.swim.phase()).isEqualTo(Phase.CONFLICT);
    harness.advanceTime(Duration.ofMinutes(5));
    assertThat(harness.swim.phase()).isEqualTo(Phase.CONFLICT);
    assertThat(harness.events()).hasSize(3).last().isInstanceOf(MembershipEvent.Conflict.class);

    copy.answers = false;
    harness.advanceTime(Duration.ofSeconds(15));

    assertThat(harness.swim.phase()).isEqualTo(Phase.JOINED);
    assertThat(harness.swim.membership().self().generation()).isGreaterThan(copy.generation);
    assertThat(b.status()).isEqualTo(MemberStatus.ALIVE);
  }

  @Test
  void allSeeTheOriginalAgainAfterACopyThatCrashedOrLeft() {
    Seeds.each(
        10,
        seed -> {
          Simulation sim = new Simulation(seed).assembled(6);
          SimNode original = sim.node(4);
          SimNode copy = sim.start(original.spec().at(Simulation.address(50)));
          sim.runUntil(
              "the original gives way",
              () -> original.phase() == Phase.CONFLICT,
              Duration.ofSeconds(20));
          if (seed % 2 == 0) {
            copy.leave();
            sim.run(Duration.ofSeconds(1));
          }
          sim.crash(copy);
          sim.runUntilConverged(Duration.ofSeconds(30));
          assertThat(original.phase()).isEqualTo(Phase.JOINED);
        });
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void newerProcessKeepsTheIdAlsoIfTheOlderOneIsAmongItsSeeds(boolean isOnlySeed) {
    Seeds.each(
        10,
        seed -> {
          Simulation sim = new Simulation(seed).seeds(isOnlySeed ? 1 : 3).nodes(3);
          sim.runUntilConverged(Duration.ofSeconds(10));
          sim.run(Duration.ofSeconds(5));
          SimNode older = sim.node(0);

          SimNode newer = sim.start(older.spec().at(Simulation.address(50)));

          sim.runUntil(
              "the newer one has joined", () -> sim.node(1).sees(newer), Duration.ofSeconds(2));
          sim.runUntil(
              "the older one gives way",
              () -> older.phase() == Phase.CONFLICT,
              Duration.ofSeconds(20));
          assertThat(newer.phase()).isEqualTo(Phase.JOINED);
        });
  }

  @Test
  void olderProcessGivesWayAlsoWhileItSearchesASeedThatIsSilent() {
    Seeds.each(
        200,
        seed -> {
          Simulation sim = new Simulation(seed).seeds(2).nodes(3);
          sim.runUntilConverged(Duration.ofSeconds(10));
          sim.silence(sim.node(0));

          SimNode older =
              sim.start(
                  sim.node(2)
                      .spec()
                      .at(Simulation.address(50))
                      .withClockOffset(Duration.ofHours(-1)));

          sim.runUntil(
              "it gives way", () -> older.phase() == Phase.CONFLICT, Duration.ofSeconds(20));
          assertThat(sim.node(2).phase()).isEqualTo(Phase.JOINED);
        });
  }

  @Test
  void processThatALoneSeedHasRefusedWaitsForExactlyAsLongAsThatRuns() {
    Seeds.each(
        5,
        seed -> {
          Simulation sim = new Simulation(seed).seeds(1).nodes(1);
          SimNode older = sim.node(0);
          sim.run(Duration.ofSeconds(5));
          SimNode newer = sim.start(older.spec().at(Simulation.address(50)));
          sim.run(Duration.ofMinutes(5));
          assertThat(newer.events().stream().map(Published::event))
              .filteredOn(MembershipEvent.Conflict.class::isInstance)
              .hasSize(1);

          sim.stop(older);

          sim.runUntil(
              "it takes part", () -> newer.phase() != Phase.CONFLICT, Duration.ofSeconds(13));
        });
  }

  @Test
  void processesThatCannotReachEachOtherSeldomTakeTheIdFromEachOther() {
    Seeds.each(
        10,
        seed -> {
          Simulation sim = new Simulation(seed).assembled(6);
          SimNode older = sim.node(4);
          SimNode newer = sim.start(older.spec().at(Simulation.address(50)));
          sim.paths().cut(older.address(), newer.address());
          sim.paths().cut(newer.address(), older.address());
          sim.run(Duration.ofMinutes(30));
          long changes =
              Stream.of(older, newer)
                  .flatMap(node -> node.events().stream())
                  .filter(published -> published.event() instanceof MembershipEvent.Conflict)
                  .count();
          assertThat(changes).isLessThan(16);
        });
  }

  @Test
  void memberThatStartedWithAnOldClockAcceptsOthersOnceItIsSet() {
    SingleNodeHarness harness = new SingleNodeHarness();
    SingleNodeHarness.Actor b = harness.stranger("b");
    b.generation += TWO_YEARS;
    b.says(b.alive());
    assertThat(b.status()).isNull();

    harness.swim.clockSet(harness.now(), b.generation + 5_000);
    harness.react();
    b.says(b.alive());

    assertThat(b.status()).isEqualTo(MemberStatus.ALIVE);
    assertThat(harness.swim.membership().self().generation()).isEqualTo(b.generation + 5_000);
  }

  @Test
  void memberThatOthersKnowKeepsItsGenerationWhenItsClockIsSetWrongly() {
    SingleNodeHarness harness = new SingleNodeHarness();
    long handle = harness.self();
    SingleNodeHarness.Actor b = harness.stranger("b");
    b.says(b.alive());

    harness.swim.clockSet(harness.now(), 0);

    assertThat(harness.self()).isEqualTo(handle);
  }

  @Test
  void smallChangeOfTheClockStartsNoNewGeneration() {
    SingleNodeHarness harness = new SingleNodeHarness();
    long handle = harness.self();

    harness.swim.clockSet(harness.now(), SingleNodeHarness.GENERATION + 3_600_000);

    assertThat(harness.self()).isEqualTo(handle);
  }
}
