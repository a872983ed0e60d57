package io.gossip.swim.spread;

import static io.gossip.membership.MemberStatus.DEAD;
import static io.gossip.membership.MemberStatus.LEFT;
import static io.gossip.swim.Clusters.grown;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.membership.MemberStatus;
import io.gossip.sim.ActiveFault;
import io.gossip.sim.Seeds;
import io.gossip.sim.SimNode;
import io.gossip.sim.Simulation;
import io.gossip.swim.SingleNodeHarness;
import io.gossip.swim.SingleNodeHarness.Actor;
import io.gossip.wire.ProbeMessage.Ping;
import io.gossip.wire.RepairMessage.DigestEntry;
import io.gossip.wire.RepairMessage.Fetch;
import io.gossip.wire.Update;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A member is cut off while others leave, and takes them for dead. */
class MissedLeaveTest {

  /** The longest pause between two questions, and a moment for the answer. */
  private static final Duration ONE_QUESTION = ofSeconds(7);

  @ParameterizedTest
  @CsvSource({"3,1,20", "16,12,3"})
  void memberLearnsOfAllLeavesSoonAfterTheCut(int members, int leaves, int seeds) {
    Seeds.each(
        seeds,
        seed -> {
          Simulation sim = grown(seed, members);
          SimNode away = sim.node(0);
          List<SimNode> leavers = sim.nodes().subList(1, 1 + leaves);
          ActiveFault cut = leaveUnseen(sim, away, leavers);

          heal(sim, cut);

          sim.runUntil("the leaves are known", () -> lists(away, leavers, LEFT), ONE_QUESTION);
        });
  }

  @Test
  void leaveIsLearnedFromMembersThatHaveForgottenTheLeaver() {
    Seeds.each(
        3,
        seed -> {
          Simulation sim = grown(seed, 4);
          SimNode away = sim.node(0);
          SimNode leaver = sim.node(1);
          ActiveFault cut = leaveUnseen(sim, away, List.of(leaver));
          sim.node(2).forget(leaver.id());
          sim.node(3).forget(leaver.id());

          heal(sim, cut);

          sim.runUntil("the leave is known", () -> away.status(leaver) == LEFT, ONE_QUESTION);
        });
  }

  @Test
  void questionGoesToAMemberThatHasPingedThisNodeAndThereforeAnswersIt() {
    SingleNodeHarness harness = new SingleNodeHarness();
    List<Actor> members = harness.members(20);
    Actor dead = members.get(0);
    Actor prober = members.get(1);
    dead.answers = false;
    harness.advanceTime(ofSeconds(1));
    prober.says(new Update.Dead(dead.handle(), 0, List.of()), new Ping(1, harness.self()));

    harness.advanceTime(ONE_QUESTION);

    assertThat(harness.sent(Fetch.class, prober))
        .contains(new Fetch(List.of(new DigestEntry(dead.handle(), 0, 0))));
  }

  @Test
  void memberThatCrashedMeanwhileStaysDead() {
    Simulation sim = grown(1, 5);
    SimNode away = sim.node(0);
    ActiveFault cut = leaveUnseen(sim, away, List.of(sim.node(1)));
    SimNode crashed = sim.node(2);
    sim.crash(crashed);
    sim.run(ofSeconds(1));
    sim.node(3).forget(crashed.id());

    heal(sim, cut);
    sim.run(ofSeconds(30));

    assertThat(away.status(sim.node(1))).isEqualTo(LEFT);
    assertThat(away.status(crashed)).isEqualTo(DEAD);
  }

  private static ActiveFault leaveUnseen(Simulation sim, SimNode away, List<SimNode> leavers) {
    ActiveFault cut = sim.faults().isolate(away);
    leavers.forEach(SimNode::leave);
    sim.run(ofSeconds(4));
    leavers.forEach(sim::stop);
    sim.runUntil("they seem dead", () -> lists(away, leavers, DEAD), Duration.ofMinutes(2));
    return cut;
  }

  private static void heal(Simulation sim, ActiveFault cut) {
    cut.end();
    sim.runUntilConverged(ofSeconds(30));
  }

  private static boolean lists(SimNode observer, List<SimNode> members, MemberStatus status) {
    return members.stream().allMatch(member -> observer.status(member) == status);
  }
}
