package io.gossip.swim;

import static io.gossip.membership.MemberStatus.ALIVE;
import static io.gossip.membership.MemberStatus.DEAD;
import static io.gossip.membership.MemberStatus.SUSPECT;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.membership.Evidence;
import io.gossip.membership.MembershipEvent.Failed;
import io.gossip.swim.SingleNodeHarness.Actor;
import io.gossip.wire.ProbeMessage.Ack;
import io.gossip.wire.ProbeMessage.Nack;
import io.gossip.wire.ProbeMessage.PingReq;
import io.gossip.wire.Update;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Tests the state machine with single rules switched off. */
class RuleTest {

  private static SingleNodeHarness without(Rule... rules) {
    return new SingleNodeHarness(
        SwimConfig.lan().toBuilder().streamPing(false).without(rules).build());
  }

  /** Lets one member accuse another with this evidence. */
  private static void accuse(Actor accuser, Actor subject, Evidence evidence) {
    accuser.says(
        new Update.Suspect(
            subject.handle(), 1, List.of(new Update.Charge(accuser.handle(), evidence))));
  }

  @Test
  void allRulesHoldUnlessSwitchedOff() {
    assertThat(SwimConfig.lan().rules()).containsExactly(Rule.values());
    SwimConfig two = SwimConfig.lan().toBuilder().only(Rule.BUDDY, Rule.NACK).build();
    assertThat(two.rules()).containsExactly(Rule.NACK, Rule.BUDDY);
    assertThat(two.toBuilder().without(Rule.NACK).build().rules()).isEqualTo(Set.of(Rule.BUDDY));
  }

  @Test
  void withoutLocalHealthFailedProbesDoNotRaiseTheScore() {
    SingleNodeHarness harness = without(Rule.LOCAL_HEALTH, Rule.DEAF_HOLD);
    harness.members(4).forEach(member -> member.answers = member.nacks = false);
    harness.advanceTime(Duration.ofSeconds(5));
    assertThat(harness.swim.report(harness.now()).localHealth()).isZero();
  }

  @Test
  void withoutNacksARelayDoesNotReportASilentTarget() {
    SingleNodeHarness harness = without(Rule.NACK);
    List<Actor> members = harness.members(2);
    members.get(0).answers = false;
    members.get(1).says(new PingReq(42, members.get(0).handle()));
    harness.advanceTime(Duration.ofMillis(900));
    assertThat(harness.sent(Nack.class, members.get(1))).isEmpty();
  }

  @Test
  void withoutConfirmationsASuspicionIsAtItsMinimumFromTheStart() {
    SingleNodeHarness harness = without(Rule.CONFIRMATIONS);
    List<Actor> members = harness.members(8);
    members.get(0).answers = false;
    accuse(members.get(1), members.get(0), Evidence.UNANSWERED);
    // Two seconds; then members that did not accuse it leave the final probe to those that did.
    harness.advanceTime(Duration.ofSeconds(8));
    assertThat(members.get(0).status()).isEqualTo(DEAD);
  }

  @Test
  void withoutLifeEvidenceAnAnswerEndsNoSuspicion() {
    for (boolean off : new boolean[] {true, false}) {
      SingleNodeHarness harness = off ? without(Rule.LIFE_EVIDENCE) : without();
      List<Actor> members = harness.members(4);
      members.get(0).answers = false;
      accuse(members.get(1), members.get(0), Evidence.SILENT);
      members.get(0).says(new Ack(1, 0));
      assertThat(members.get(0).status()).isEqualTo(off ? SUSPECT : ALIVE);
    }
  }

  @Test
  void withoutItsOwnEvidenceANodeAcceptsADeathDeclaredByOthers() {
    for (boolean off : new boolean[] {true, false}) {
      SingleNodeHarness harness = off ? without(Rule.OWN_EARS) : without();
      List<Actor> members = harness.members(4);
      members.get(0).says(new Ack(1, 0));
      members.get(1).says(new Update.Dead(members.get(0).handle(), 0, List.of()));
      assertThat(members.get(0).status()).isEqualTo(off ? DEAD : ALIVE);
    }
  }

  @Test
  void withoutTheFinalProbeAMemberIsDeadWhenItsSuspicionEnds() {
    for (boolean off : new boolean[] {true, false}) {
      SingleNodeHarness harness = off ? without(Rule.LAST_LOOK) : without();
      List<Actor> members = harness.members(4);
      members.get(0).answers = false;
      accuse(members.get(1), members.get(0), Evidence.SILENT);
      harness.swim.reportFailure(harness.now(), members.get(0).id); // this node accuses it too
      harness.advanceTime(Duration.ofMillis(2_050));
      assertThat(members.get(0).status()).isEqualTo(off ? DEAD : SUSPECT);
    }
  }

  @Test
  void withoutDrainingUnreadInputDelaysNoDeath() {
    SingleNodeHarness harness = without(Rule.DRAIN_FIRST);
    List<Actor> members = harness.members(4);
    members.get(0).answers = false;
    accuse(members.get(1), members.get(0), Evidence.SILENT);
    harness.swim.reportFailure(harness.now(), members.get(0).id); // this node accuses it too
    harness.inputWaits = true;
    harness.advanceTime(Duration.ofSeconds(3));
    assertThat(members.get(0).status()).isEqualTo(DEAD);
  }

  @Test
  void withoutThePauseGuardAPauseIsNotNoticed() {
    SingleNodeHarness harness = without(Rule.PAUSE_GUARD);
    harness.members(3);
    harness.stopsFor(Duration.ofSeconds(3));
    harness.expires();
    assertThat(harness.swim.stats().count(SwimStats.Counter.PAUSES)).isZero();
  }

  @Test
  void withoutTheIsolationHoldANodeThatHearsNoOtherDeclaresDeaths() {
    SingleNodeHarness harness = without(Rule.DEAF_HOLD, Rule.LOCAL_HEALTH);
    List<Actor> members = harness.members(8);
    members.forEach(member -> member.answers = member.nacks = false);
    harness.advanceTime(Duration.ofSeconds(20));
    assertThat(harness.events()).anyMatch(Failed.class::isInstance);
  }

  @Test
  void withoutTheDeathRateLimitManyDeathsAreDeclaredAtATime() {
    SingleNodeHarness harness = without(Rule.STORM_BRAKE);
    List<Actor> members = harness.members(20);
    for (Actor subject : members.subList(1, 20)) {
      subject.answers = false;
      accuse(members.get(0), subject, Evidence.SILENT);
    }
    harness.events();
    for (int i = 0; i < 100; i++) {
      harness.advanceTime(Duration.ofMillis(100));
      members.get(0).says(new Ack(1, 0)); // so that this node is not isolated
    }
    // With the limit it is a fifth of 21 in five seconds.
    assertThat(harness.events()).filteredOn(Failed.class::isInstance).hasSizeGreaterThan(15);
  }
}
