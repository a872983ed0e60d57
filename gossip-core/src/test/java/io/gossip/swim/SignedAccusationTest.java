package io.gossip.swim;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.membership.Evidence;
import io.gossip.membership.MemberStatus;
import io.gossip.membership.MembershipEvent;
import io.gossip.sim.SimSigner;
import io.gossip.swim.SingleNodeHarness.Actor;
import io.gossip.swim.detect.ConfirmationPolicy;
import io.gossip.wire.Update;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Tests that signing members cannot accuse in another's name, and that a few cannot have one
 * removed.
 */
class SignedAccusationTest {

  private final SigningMembers signing = new SigningMembers();
  private final SingleNodeHarness harness = signing.harness;
  private final List<Actor> members = signing.members;
  private final Actor victim = signing.victim;
  private final Actor insider = signing.insider;

  @Test
  void accusationInAnothersNameDoesNotCount() {
    Actor other = members.get(2);
    Update.Charge forged =
        new Update.Charge(
            other.handle(), Evidence.REFUSED, insider.charge(victim, Evidence.REFUSED).signature());
    harness.advanceTime(Duration.ofSeconds(2)); // until its latest packet is too old to count
    victim.answers = false;
    insider.says(new Update.Suspect(victim.handle(), 0, List.of(forged)));

    assertThat(victim.status()).isEqualTo(MemberStatus.ALIVE);
    signing.assertForged();
  }

  @Test
  void twoMembersThatLieTogetherRemoveNoOther() {
    Actor accomplice = members.get(2);
    insider.says(
        new Update.Dead(
            victim.handle(),
            0,
            List.of(
                insider.charge(victim, Evidence.REFUSED),
                accomplice.charge(victim, Evidence.REFUSED))));
    harness.advanceTime(Duration.ofSeconds(40));

    assertThat(harness.events()).noneMatch(MembershipEvent.Failed.class::isInstance);
    assertThat(victim.status()).isEqualTo(MemberStatus.ALIVE);
  }

  @Test
  void crashReportedByThreeMembersIsAccepted() {
    harness.advanceTime(Duration.ofNanos(ConfirmationPolicy.KNOWN_NANOS));
    victim.answers = false;
    harness.advanceTime(Duration.ofMillis(2_500)); // this node has not heard it lately
    assertThat(victim.status()).isNotEqualTo(MemberStatus.DEAD);
    insider.says(
        new Update.Dead(
            victim.handle(),
            0,
            List.of(
                insider.charge(victim, Evidence.REFUSED),
                members.get(2).charge(victim, Evidence.REFUSED),
                members.get(3).charge(victim, Evidence.REFUSED))));

    assertThat(victim.status()).isEqualTo(MemberStatus.DEAD);
  }

  @Test
  void accusersThatWereMadeUpJustNowProveNothing() {
    List<Update.Charge> charges = new ArrayList<>();
    for (String name : List.of("x", "y", "z")) {
      Actor madeUp = harness.stranger(name);
      madeUp.signer = SimSigner.of(name);
      insider.says(madeUp.alive());
      charges.add(madeUp.charge(victim, Evidence.REFUSED));
    }
    harness.advanceTime(Duration.ofMillis(2_500));
    harness.effects();
    insider.says(new Update.Dead(victim.handle(), 0, charges));

    assertThat(victim.status()).isNotEqualTo(MemberStatus.DEAD);
    harness.advanceTime(Duration.ofSeconds(40));
    assertThat(victim.status()).isEqualTo(MemberStatus.ALIVE);
  }

  @Test
  void deathInAnUnusedIncarnationIsIgnoredHoweverManyAccuse() {
    harness.advanceTime(Duration.ofNanos(ConfirmationPolicy.KNOWN_NANOS));
    List<Update.Charge> charges = new ArrayList<>();
    for (Actor accuser : members.subList(1, 4)) {
      charges.add(accuser.charge(victim.handle(), -1, Evidence.REFUSED));
    }
    insider.says(new Update.Dead(victim.handle(), -1, charges));

    assertThat(victim.status()).isEqualTo(MemberStatus.ALIVE);
    assertThat(victim.record().incarnation()).isZero();
  }

  @Test
  void accusationsOfAnotherIncarnationAreNotAccepted() {
    harness.advanceTime(Duration.ofNanos(ConfirmationPolicy.KNOWN_NANOS));
    List<Update.Charge> charges = new ArrayList<>();
    for (Actor accuser : members.subList(1, 4)) {
      charges.add(accuser.charge(victim, Evidence.SILENT));
    }
    victim.answers = false;
    harness.advanceTime(Duration.ofMillis(2_500));
    insider.says(new Update.Suspect(victim.handle(), 0, charges));
    harness.effects();
    insider.says(new Update.Suspect(victim.handle(), -1, charges));

    assertThat(victim.record().incarnation()).isZero();
    signing.assertForged(3);
  }

  @Test
  void deathWithoutAccusersIsIgnored() {
    insider.says(new Update.Dead(victim.handle(), 0, List.of()));

    assertThat(victim.status()).isEqualTo(MemberStatus.ALIVE);
  }

  @Test
  void accuserWithTooManyRefutedAccusationsIsIgnoredForAWhile() {
    for (int incarnation = 0; incarnation <= ConfirmationPolicy.TOLERATED_WRONG; incarnation++) {
      insider.says(
          new Update.Suspect(
              harness.self(),
              incarnation,
              List.of(insider.charge(harness.self(), incarnation, Evidence.SILENT))));
    }
    assertThat(harness.swim.membership().self().incarnation())
        .isEqualTo(ConfirmationPolicy.TOLERATED_WRONG + 1);
    assertThat(signing.complaints())
        .singleElement()
        .satisfies(refused -> assertThat(refused.misconduct()).isEqualTo(Misconduct.ACCUSER));

    int next = harness.swim.membership().self().incarnation();
    Update.Suspect again =
        new Update.Suspect(
            harness.self(), next, List.of(insider.charge(harness.self(), next, Evidence.SILENT)));
    insider.says(again);
    assertThat(harness.swim.membership().self().incarnation()).isEqualTo(next);

    harness.advanceTime(Duration.ofNanos(ConfirmationPolicy.IGNORE_NANOS));
    insider.says(again);
    assertThat(harness.swim.membership().self().incarnation()).isEqualTo(next + 1);
  }

  @Test
  void accusationInAnUnusedIncarnationIsNotAnswered() {
    insider.says(
        new Update.Suspect(
            harness.self(), 100, List.of(insider.charge(harness.self(), 100, Evidence.SILENT))));

    assertThat(harness.swim.membership().self().incarnation()).isZero();
  }

  @Test
  void deathOfThisNodeWithoutAccusersIsRefutedOnlyNowAndThen() {
    for (int i = 0; i < 100; i++) {
      int own = harness.swim.membership().self().incarnation();
      insider.says(new Update.Dead(harness.self(), own, List.of()));
    }

    assertThat(harness.swim.membership().self().incarnation()).isEqualTo(3);
  }
}
