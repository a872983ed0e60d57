package io.gossip.swim;

import static io.gossip.membership.MemberStatus.DEAD;
import static io.gossip.membership.MemberStatus.LEFT;
import static io.gossip.membership.MemberStatus.SUSPECT;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.membership.Evidence;
import io.gossip.membership.MembershipEvent.Failed;
import io.gossip.membership.MembershipEvent.Left;
import io.gossip.sim.Effect;
import io.gossip.swim.SingleNodeHarness.Actor;
import io.gossip.swim.SwimStats.Counter;
import io.gossip.wire.ProbeMessage.Ping;
import io.gossip.wire.Update;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** Tests the rules of the protocol that concern the state machine as a whole. */
class ConformanceTest {
  private static final Duration REST = Duration.ofSeconds(20);

  private final SingleNodeHarness harness =
      new SingleNodeHarness(
          SwimConfig.lan().toBuilder().streamPing(false).build()); // no test answers streams

  @Test
  @DisplayName("a leave in the middle of a round takes no turn from the other members")
  void leaveInTheMiddleOfARoundTakesNoTurnFromTheOthers() {
    List<Actor> members = harness.members(5);
    harness.advanceTime(Duration.ofMillis(2_100));
    Actor leaver = members.get(2);
    leaver.says(new Update.Left(leaver.handle(), 0));
    harness.effects();
    harness.advanceTime(Duration.ofSeconds(40));
    List<Effect> effects = harness.effects();
    for (Actor member : members) {
      int turns = SingleNodeHarness.messages(effects, Ping.class, member.address).size();
      // The address of the leaver is pinged now and then: another member may be there.
      assertThat(turns).isBetween(member == leaver ? 0 : 9, member == leaver ? 5 : 11);
    }
  }

  @Test
  @DisplayName("a period begins its probe though another still runs")
  void periodBeginsItsProbeThoughAnotherStillRuns() {
    List<Actor> members = harness.members(4);
    harness.advanceTime(REST);
    Actor silent = members.get(0);
    silent.answers = false;
    members.forEach(relay -> relay.nacks = false); // so that the probe waits for them to its end
    long probes = harness.swim.stats().count(Counter.PROBES);
    harness.swim.reportFailure(harness.now(), silent.id);
    harness.react();
    harness.advanceTime(Duration.ofMillis(990)); // a new period begins in this time
    assertThat(harness.swim.load().probes()).isPositive();
    assertThat(harness.swim.stats().count(Counter.PROBES) - probes).isEqualTo(2);
    harness.advanceTime(Duration.ofMillis(100));
    assertThat(silent.status()).isEqualTo(SUSPECT);
  }

  @Test
  @DisplayName("a confirmation that leaves no time ends the suspicion at once, and only once")
  void confirmationThatLeavesNoTimeEndsTheSuspicionAtOnce() {
    List<Actor> members = harness.members(6);
    Actor subject = members.get(0);
    harness.advanceTime(Duration.ofSeconds(1));
    subject.answers = false;
    while (subject.status() != SUSPECT) {
      harness.advanceTime(Duration.ofMillis(100));
    }
    harness.advanceTime(
        Duration.ofSeconds(3)); // above the minimum, below the time with one confirmation
    harness.effects();
    accuse(subject, members.get(1));
    harness.advanceTime(
        Duration.ofMillis(1_200)); // enough time for a final probe, if there were one
    assertThat(subject.status()).isEqualTo(SUSPECT);
    accuse(subject, members.get(2));
    harness.advanceTime(Duration.ofMillis(1_200));
    assertThat(subject.status()).isEqualTo(DEAD);
    harness.advanceTime(REST);
    assertThat(harness.events()).filteredOn(Failed.class::isInstance).hasSize(1);
  }

  private static void accuse(Actor subject, Actor accuser) {
    accuser.says(
        new Update.Suspect(
            subject.handle(),
            subject.record().incarnation(),
            List.of(new Update.Charge(accuser.handle(), Evidence.UNANSWERED))));
  }

  @Test
  @DisplayName("a leave that is heard again is not passed on again")
  void leaveHeardAgainIsNotPassedOnAgain() {
    List<Actor> members = harness.members(4);
    Actor leaver = members.get(0);
    leaver.answers = false;
    Update.Left leave = new Update.Left(leaver.handle(), 0);
    members.get(1).says(leave);
    assertThat(harness.events()).filteredOn(Left.class::isInstance).hasSize(1);
    harness.advanceTime(REST);
    harness.effects();
    members.get(2).says(leave);
    harness.advanceTime(REST);
    List<Effect> effects = harness.effects();
    assertThat(leaver.status()).isEqualTo(LEFT);
    assertThat(effects).noneMatch(Effect.Published.class::isInstance);
    for (Actor member : members) {
      assertThat(SingleNodeHarness.messages(effects, Update.Left.class, member.address)).isEmpty();
    }
  }

  @Test
  @DisplayName("health, queues and suspicions can be read, and are 0 at rest")
  void loadAndLocalHealthCanBeReadAndAreZeroAtRest() {
    List<Actor> members = harness.members(4);
    harness.advanceTime(REST);
    assertAtRest();
    members.get(0).answers = false;
    while (members.get(0).status() != SUSPECT) {
      harness.advanceTime(Duration.ofMillis(100));
    }
    assertThat(harness.swim.load().suspicions()).isEqualTo(1);
    assertThat(harness.swim.load().rumors()).isEqualTo(1);
    members.get(0).answers = true;
    harness.advanceTime(REST);
    assertAtRest();
  }

  private void assertAtRest() {
    SwimLoad load = harness.swim.load();
    assertThat(load.rumors() + load.suspicions() + load.relayed() + load.streams()).isZero();
    assertThat(load.probes()).isZero();
    assertThat(harness.swim.report(harness.now()).localHealth()).isZero();
  }
}
