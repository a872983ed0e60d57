package io.gossip.swim;

import static io.gossip.membership.MemberStatus.ALIVE;
import static io.gossip.membership.MemberStatus.DEAD;
import static io.gossip.membership.MemberStatus.SUSPECT;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.membership.Evidence;
import io.gossip.membership.MembershipEvent.Failed;
import io.gossip.membership.MembershipEvent.Suspected;
import io.gossip.swim.SingleNodeHarness.Actor;
import io.gossip.wire.ProbeMessage.Ack;
import io.gossip.wire.ProbeMessage.Nack;
import io.gossip.wire.ProbeMessage.Ping;
import io.gossip.wire.ProbeMessage.PingReq;
import io.gossip.wire.ProbeMessage.RelayedAck;
import io.gossip.wire.Update;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/**
 * Tests whether a failed probe counts against the target or against this node (Lifeguard's
 * LHA-Probe).
 */
class OwnHealthTest {
  private static final Duration PERIOD = Duration.ofSeconds(1);

  private static SwimConfig withoutStreams() {
    return SwimConfig.lan().toBuilder().streamPing(false).build();
  }

  /** Lets time pass until a member is suspected; returns the local health at that moment. */
  private static int passesUntilSuspected(SingleNodeHarness harness) {
    harness.events();
    for (int i = 0; i < 1_000; i++) {
      harness.advanceTime(Duration.ofMillis(10));
      if (harness.events().stream().anyMatch(Suspected.class::isInstance)) {
        return harness.swim.report(harness.now()).localHealth();
      }
    }
    throw new AssertionError("no member was suspected");
  }

  @Test
  @DisplayName("relays that stay silent count against the node that asked them")
  void silentRelaysCountAgainstTheNodeThatAskedThem() {
    SingleNodeHarness harness = new SingleNodeHarness(withoutStreams());
    List<Actor> members = harness.members(4);
    members.get(0).answers = false;
    members.get(2).nacks = false;
    members.get(3).nacks = false;
    harness.requestsFor(members.get(0), members.subList(1, 4));
    members.forEach(member -> member.answers = false); // no later probe lowers the score again
    assertThat(passesUntilSuspected(harness)).isEqualTo(2);
  }

  @Test
  @DisplayName("nacks from all relays leave the score as it is; an answered probe lowers it")
  void nacksDoNotChangeTheLocalHealth() {
    SingleNodeHarness harness = new SingleNodeHarness(withoutStreams());
    List<Actor> members = harness.members(4);
    members.get(0).answers = false;
    harness.requestsFor(members.get(0), members.subList(1, 4));
    assertThat(members.get(0).status()).isEqualTo(SUSPECT);
    assertThat(harness.swim.report(harness.now()).localHealth()).isZero();
  }

  @Test
  @DisplayName("a failed probe without relays raises the score by one")
  void failedProbeWithoutRelaysRaisesTheScoreByOne() {
    SingleNodeHarness harness = new SingleNodeHarness(withoutStreams());
    Actor silent = harness.member("b");
    silent.answers = false;
    assertThat(passesUntilSuspected(harness)).isEqualTo(1);
    silent.answers = true;
    harness.advanceTime(PERIOD.multipliedBy(4));
    assertThat(harness.swim.report(harness.now()).localHealth()).isZero();
  }

  @Test
  @DisplayName("a silent target does not change the local health of a relay")
  void silentTargetDoesNotChangeTheLocalHealthOfARelay() {
    SingleNodeHarness harness = new SingleNodeHarness(withoutStreams());
    List<Actor> members = harness.members(2);
    Actor silent = members.get(0);
    Actor asking = members.get(1);
    silent.answers = false;
    harness.effects();
    asking.says(new PingReq(42, silent.handle()));
    assertThat(harness.sent(Ping.class, silent)).hasSize(1);
    harness.advanceTime(Duration.ofMillis(450));
    assertThat(harness.sent(Nack.class, asking)).containsExactly(new Nack(42, silent.handle()));
    assertThat(harness.swim.report(harness.now()).localHealth()).isZero();
  }

  @Test
  void relayPassesTheAnswerOn() {
    SingleNodeHarness harness = new SingleNodeHarness();
    List<Actor> members = harness.members(2);
    harness.effects();
    members.get(1).says(new PingReq(42, members.get(0).handle()));
    assertThat(harness.sent(RelayedAck.class, members.get(1)))
        .containsExactly(new RelayedAck(42, members.get(0).handle(), 0));
  }

  @Test
  @DisplayName("probes in flight during a pause of this process lead to no accusation")
  void probesInFlightDuringAPauseLeadToNoAccusation() {
    SingleNodeHarness harness = new SingleNodeHarness(withoutStreams());
    List<Actor> members = harness.members(3);
    members.forEach(member -> member.answers = false);
    harness.advanceTime(Duration.ofMillis(900));
    harness.events();
    harness.stopsFor(Duration.ofSeconds(3));
    members.forEach(member -> member.answers = true);
    harness.expires();
    assertThat(harness.swim.stats().count(SwimStats.Counter.PAUSES)).isEqualTo(1);
    harness.advanceTime(Duration.ofSeconds(3));
    assertThat(harness.events()).noneMatch(Suspected.class::isInstance);
  }

  @Test
  void suspicionThatEndedDuringAPauseCausesNoDeathBeforeAGracePeriod() {
    SingleNodeHarness harness = new SingleNodeHarness(withoutStreams());
    List<Actor> members = harness.members(4);
    Actor subject = members.get(0);
    members.forEach(member -> member.answers = false);
    Actor accuser = members.get(1);
    accuser.says(
        new Update.Suspect(
            subject.handle(), 1, List.of(new Update.Charge(accuser.handle(), Evidence.SILENT))));
    harness.advanceTime(Duration.ofMillis(1_500));
    assertThat(subject.status()).isEqualTo(SUSPECT);
    harness.stopsFor(Duration.ofSeconds(5));
    harness.effects();
    harness.expires();
    harness.advanceTime(Duration.ofMillis(990));
    assertThat(subject.status()).isEqualTo(SUSPECT);
    // The final probe, which would ping it every 100 ms, has not begun either.
    assertThat(harness.sent(Ping.class, subject)).hasSizeLessThan(3);
    subject.says(new Ack(1, 0));
    harness.advanceTime(Duration.ofMillis(500));
    assertThat(subject.status()).isEqualTo(ALIVE);
  }

  @Test
  void deathIsDeclaredOnlyAfterTheInputIsRead() {
    SingleNodeHarness harness = new SingleNodeHarness(withoutStreams());
    List<Actor> members = harness.members(4);
    Actor subject = members.get(0);
    subject.answers = false;
    Actor accuser = members.get(1);
    accuser.says(
        new Update.Suspect(
            subject.handle(), 1, List.of(new Update.Charge(accuser.handle(), Evidence.SILENT))));
    harness.inputWaits = true;
    harness.advanceTime(Duration.ofSeconds(15));
    assertThat(subject.status()).isEqualTo(SUSPECT);
    harness.inputWaits = false;
    harness.advanceTime(Duration.ofSeconds(2));
    assertThat(subject.status()).isEqualTo(DEAD);
  }

  @Test
  void deathWithoutANamedAccuserLeadsToAProbeAndNoSuspicion() {
    SingleNodeHarness harness = new SingleNodeHarness(withoutStreams());
    List<Actor> members = harness.members(4);
    members.get(0).says(new Ack(1, 0));
    harness.effects();
    members.get(1).says(new Update.Dead(members.get(0).handle(), 0, List.of()));
    assertThat(harness.sent(Ping.class, members.get(0))).hasSize(1);
    assertThat(members.get(0).status()).isEqualTo(ALIVE);
  }

  @Test
  void memberThatAnswersTheFinalProbeIsNotDead() {
    SingleNodeHarness harness = new SingleNodeHarness(withoutStreams());
    List<Actor> members = harness.members(4);
    Actor subject = members.get(0);
    subject.answers = false;
    Actor accuser = members.get(1);
    accuser.says(
        new Update.Suspect(
            subject.handle(), 1, List.of(new Update.Charge(accuser.handle(), Evidence.SILENT))));
    harness.effects();
    // The suspicion runs for two seconds; then the final probe sends pings in quick succession.
    harness.advanceTime(Duration.ofMillis(2_050));
    subject.answers = true;
    harness.advanceTime(Duration.ofSeconds(1));
    assertThat(subject.status()).isEqualTo(ALIVE);
    assertThat(harness.swim.stats().count(SwimStats.Counter.LAST_LOOKS_SAVED)).isEqualTo(1);
    assertThat(harness.swim.stats().count(SwimStats.Counter.DEATHS_DECLARED)).isZero();
  }

  @Test
  void fewDeathsAreDeclaredAtATime() {
    SingleNodeHarness harness = new SingleNodeHarness(withoutStreams());
    List<Actor> members = harness.members(20);
    harness.advanceTime(Duration.ofMillis(1_100)); // their latest packets are too old to count
    Actor accuser = members.get(0);
    for (Actor subject : members.subList(1, 20)) {
      subject.answers = false;
      accuser.says(
          new Update.Suspect(
              subject.handle(), 1, List.of(new Update.Charge(accuser.handle(), Evidence.SILENT))));
    }
    harness.effects();
    int dead = 0;
    for (int i = 0; i < 75; i++) {
      harness.advanceTime(Duration.ofMillis(100));
      accuser.says(new Ack(1, 0)); // so that this node is not isolated
      dead += (int) harness.events().stream().filter(Failed.class::isInstance).count();
    }
    // The first suspicion ends after two seconds, the last after seven. Within five seconds a fifth
    // may be declared dead: of the 21 members at first, and of the 18 that are left at the fourth
    // death.
    assertThat(dead).isEqualTo(4);
    assertThat(harness.swim.stats().count(SwimStats.Counter.VERDICTS_BRAKED)).isPositive();
  }

  @Test
  void memberThatDidNotAccuseASuspectLeavesTheFinalProbeToItsAccusers() {
    // The period is so long that this node does not probe the subject itself.
    Duration period = PERIOD.multipliedBy(10);
    SingleNodeHarness harness =
        new SingleNodeHarness(withoutStreams().toBuilder().probeInterval(period).build());
    List<Actor> members = harness.members(8);
    Actor accuser = members.get(0);
    Actor subject = members.get(1);
    harness.advanceTime(
        period.plusMillis(100)); // the latest packet of the subject is too old to count
    subject.answers = false;
    accuser.says(
        new Update.Suspect(
            subject.handle(), 0, List.of(new Update.Charge(accuser.handle(), Evidence.SILENT))));
    harness.advanceTime(period);
    accuser.says(new Ack(1, 0)); // so that this node is not isolated
    harness.advanceTime(period.plusMillis(900));
    // Its suspicion had ended before; a final probe would have taken half a second.
    assertThat(subject.status()).isEqualTo(SUSPECT);
    harness.advanceTime(Duration.ofSeconds(2));
    assertThat(subject.status()).isEqualTo(DEAD);
  }

  @Test
  void nodeWithPoorLocalHealthProbesASuspectWithFewAccusersLongest() {
    SingleNodeHarness harness = new SingleNodeHarness(withoutStreams());
    List<Actor> members = harness.members(8);
    Actor subject = members.get(0);
    subject.answers = false;
    members.subList(1, 6).forEach(member -> member.answers = member.nacks = false);
    for (int incarnation = 0;
        incarnation < 7;
        incarnation++) { // each refutation worsens its health
      members
          .get(6)
          .says(
              new Update.Dead(
                  harness.swim.membership().self().identity().handle(), incarnation, List.of()));
    }
    long reported = harness.now();
    harness.swim.reportFailure(reported, subject.id);
    for (int i = 0; i < 600 && subject.status() != DEAD; i++) {
      harness.advanceTime(Duration.ofMillis(100));
      members.get(6).says(new Ack(1, 0)); // so that this node is not isolated
    }
    assertThat(subject.status()).isEqualTo(DEAD);
    // A final probe usually takes two seconds at most. Since no other member accuses the subject,
    // it is repeated until half a minute is over. Each takes eight seconds, and has 20 pings.
    assertThat(Duration.ofNanos(harness.now() - reported)).isGreaterThan(Duration.ofSeconds(30));
    assertThat(harness.sent(Ping.class, subject)).hasSizeBetween(60, 100);
  }

  @Test
  @DisplayName("a node with poor local health probes less often")
  void nodeWithPoorLocalHealthProbesLessOften() {
    SingleNodeHarness harness =
        new SingleNodeHarness(withoutStreams().toBuilder().deafHold(Duration.ofHours(1)).build());
    List<Actor> members = harness.members(6);
    harness.advanceTime(Duration.ofSeconds(5));
    long before = harness.swim.stats().count(SwimStats.Counter.PROBES);
    harness.advanceTime(Duration.ofSeconds(20));
    long healthy = harness.swim.stats().count(SwimStats.Counter.PROBES) - before;
    for (Actor member : members) {
      member.answers = false;
      member.nacks = false;
    }
    harness.advanceTime(Duration.ofSeconds(30));
    assertThat(harness.swim.report(harness.now()).localHealth()).isEqualTo(7);
    before = harness.swim.stats().count(SwimStats.Counter.PROBES);
    harness.advanceTime(Duration.ofSeconds(80));
    long doubting = harness.swim.stats().count(SwimStats.Counter.PROBES) - before;
    assertThat(healthy).isEqualTo(20);
    assertThat(doubting).isEqualTo(10);
  }
}
