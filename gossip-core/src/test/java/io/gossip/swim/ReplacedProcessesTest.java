package io.gossip.swim;

import static io.gossip.swim.Clusters.grown;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.membership.NodeId;
import io.gossip.sim.Seeds;
import io.gossip.sim.SimNode;
import io.gossip.sim.Simulation;
import io.gossip.swim.SingleNodeHarness.Actor;
import io.gossip.wire.JoinMessage.JoinRefused;
import io.gossip.wire.Protocol;
import io.gossip.wire.RefusalReason;
import io.gossip.wire.Update;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests members that still know processes which ended or were replaced without their knowledge. */
class ReplacedProcessesTest {

  private static final int MANY = 40;
  private static final Duration SOON = Duration.ofSeconds(25);

  @Test
  void previousProcessStaysOutWhenTheForgottenNewerOneIsDeclaredDeadAgain() {
    SingleNodeHarness harness = new SingleNodeHarness();
    Actor b = harness.member("b");
    Actor c = harness.member("c");
    b.answers = false;
    harness.advanceTime(Duration.ofSeconds(2));
    c.says(new Update.Dead(b.handle(), 0, List.of()));
    harness.swim.forget(harness.now(), new NodeId("b"));
    c.says(new Update.Dead(b.handle(), 1, List.of()));
    harness.effects();
    c.says(new Update.Alive(b.id, b.generation - 1, 0, b.address, "", Protocol.RANGE, 0));
    assertThat(harness.events()).isEmpty();
    assertThat(b.status()).isNull();
  }

  @Test
  void membersThatHoldEachOtherDepartedDoNotAnswerEachOtherForEver() {
    SingleNodeHarness harness = new SingleNodeHarness();
    Actor b = harness.member("b");
    harness.member("c").says(b.left());
    harness.effects();
    for (int i = 0; i < 100; i++) { // as if it answered each packet
      b.says(new JoinRefused(0, RefusalReason.STALE_GENERATION, SingleNodeHarness.GENERATION, ""));
    }
    assertThat(harness.sent(Update.Left.class, b)).hasSize(1);

    harness.advanceTime(Duration.ofSeconds(1));
    b.says(new JoinRefused(0, RefusalReason.STALE_GENERATION, SingleNodeHarness.GENERATION, ""));
    assertThat(harness.sent(Update.Left.class, b)).hasSize(1);
  }

  @Test
  void memberThatWasAwayLearnsThatAProcessWasReplacedByOneThatIsGone() {
    Seeds.each(
        10,
        seed -> {
          Simulation sim = grown(seed, MANY);
          SimNode away = sim.node(20);
          sim.partition(others(sim, List.of(away)), List.of(away));
          SimNode again = sim.restart(sim.node(30));
          sim.run(Duration.ofSeconds(1));
          sim.crash(again);
          sim.run(Duration.ofSeconds(2));
          sim.heal();
          sim.runUntilConverged(Duration.ofSeconds(MANY)); // a round of probes
        });
  }

  @Test
  void processWhoseClockWentBackLearnsItFromTheFewThatKnewThePreviousOne() {
    Seeds.each(
        10,
        seed -> {
          Simulation sim = grown(seed, MANY);
          SimNode former = sim.node(30);
          sim.crash(former);
          sim.run(Duration.ofSeconds(5));
          for (SimNode other : others(sim, List.of(former, sim.node(20)))) {
            sim.restart(other);
          }
          sim.runUntilConverged(SOON);
          sim.replace(former, former.spec().withClockOffset(Duration.ofHours(-1)));
          sim.runUntilConverged(SOON);
        });
  }

  @Test
  void memberThatWasAwayWhileAllOthersRestartedFindsThem() {
    Seeds.each(
        10,
        seed -> {
          Simulation sim = grown(seed, MANY);
          List<SimNode> away = List.of(sim.node(20));
          List<SimNode> others = others(sim, away);
          sim.partition(others, away);
          others.forEach(sim::restart);
          sim.run(Duration.ofSeconds(10));
          sim.heal();
          sim.runUntilConverged(SOON);
        });
  }

  private static List<SimNode> others(Simulation sim, List<SimNode> some) {
    List<SimNode> others = new ArrayList<>(sim.nodes());
    others.removeAll(some);
    return others;
  }
}
