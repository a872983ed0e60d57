package io.gossip.swim;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.membership.MemberStatus;
import io.gossip.sim.Effect;
import io.gossip.sim.SimSigner;
import io.gossip.swim.SingleNodeHarness.Actor;
import io.gossip.swim.SwimStats.Drop;
import io.gossip.swim.detect.ConfirmationPolicy;
import io.gossip.wire.JoinMessage.JoinRefused;
import io.gossip.wire.Message;
import io.gossip.wire.ProbeMessage.Ack;
import io.gossip.wire.ProbeMessage.Ping;
import io.gossip.wire.ProbeMessage.WrongTarget;
import io.gossip.wire.RefusalReason;
import io.gossip.wire.Update;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Tests that a member with the encryption keys still cannot speak for another where members sign.
 */
class SignedTest {

  private final SigningMembers signing = new SigningMembers();
  private final SingleNodeHarness harness = signing.harness;
  private final List<Actor> members = signing.members;
  private final Actor victim = signing.victim;
  private final Actor insider = signing.insider;

  private Update.State stateOf(Actor member, String value) {
    return member.state(1, "color", value);
  }

  // Members named for lies

  @Test
  void memberThatAnswersAPingWithALieIsNamed() {
    insider.answers = false;
    harness.swim.reportFailure(harness.now(), insider.id); // this makes the node ping it
    harness.react();
    long nonce = lastPing(insider);
    insider.says(new Ack(nonce, 0), new Update.Left(victim.handle(), 0));

    assertNamed(insider);
  }

  @Test
  void noMemberIsNamedForAnAnswerThatARelayCanForge() {
    List<Actor> relays = members.subList(1, members.size());
    relays.forEach(relay -> relay.nacks = false);
    victim.answers = false;
    long nonce = harness.requestsFor(victim, relays).get(0).nonce();
    victim.says(new Ack(nonce, 0), new Update.Left(insider.handle(), 0)); // by a relay

    assertThat(victim.status()).isEqualTo(MemberStatus.ALIVE);
    signing.assertForged();
  }

  @Test
  void seedThatLiesToAJoinerIsNamed() {
    Seed seed = new Seed("10.0.0.9", 7946);
    SingleNodeHarness joining =
        new SingleNodeHarness(SwimConfig.lan(), List.of(seed), SimSigner.of("self"));
    Actor liar = joining.stranger("liar");
    joining.swim.resolved(joining.now(), seed, List.of(liar.address));
    joining.react();
    long stream = 0;
    for (Effect effect : joining.effects()) {
      stream = effect instanceof Effect.Connected connected ? connected.stream() : stream;
    }
    joining.swim.connected(joining.now(), stream);
    liar.writes(stream, joining.stranger("unsigned").alive());

    assertThat(SigningMembers.complaints(joining))
        .singleElement()
        .satisfies(refused -> assertThat(refused.source()).isEqualTo(liar.address));
  }

  private long lastPing(Actor to) {
    List<Ping> pings = SingleNodeHarness.messages(harness.effects(), Ping.class, to.address);
    return pings.get(pings.size() - 1).nonce();
  }

  private void assertNamed(Actor liar) {
    assertThat(signing.complaints())
        .singleElement()
        .satisfies(refused -> assertThat(refused.source()).isEqualTo(liar.address));
  }

  // Statements of a member about itself

  @Test
  void statementOfAMemberAboutItselfIsAcceptedFromAnySender() {
    insider.says(
        victim.refuted(3), stateOf(victim, "blue"), members.get(2).alive(1), members.get(3).left());

    assertThat(victim.record().incarnation()).isEqualTo(3);
    assertThat(victim.record().state()).containsEntry("color", "blue");
    assertThat(members.get(2).record().incarnation()).isEqualTo(1);
    assertThat(members.get(3).status()).isEqualTo(MemberStatus.LEFT);
    assertThat(signing.complaints()).isEmpty();
  }

  @Test
  void acceptedStatementsArePassedOnWithTheirSignatures() {
    harness.advanceTime(Duration.ofSeconds(3)); // just after a common start, states are fetched

    insider.says(victim.refuted(3), stateOf(victim, "blue"), members.get(2).left());
    harness.advanceTime(Duration.ofSeconds(1));

    List<Update> told = new ArrayList<>();
    List<Effect> effects = harness.effects();
    for (Actor member : members) {
      told.addAll(SingleNodeHarness.messages(effects, Update.class, member.address));
    }
    assertThat(told).contains(victim.refuted(3), stateOf(victim, "blue"), members.get(2).left());
  }

  // Statements of others in its name

  @Test
  void addressOfAMemberCannotBeChangedByAnother() {
    Update.Alive moved =
        new Update.Alive(
            victim.id,
            victim.generation,
            1,
            insider.address,
            "",
            victim.alive().protocol(),
            0,
            victim.alive().owner(),
            insider.alive().signature());
    insider.says(moved);

    assertThat(victim.record().address()).isEqualTo(victim.address);
    signing.assertForged();
  }

  @Test
  void idOfALiveMemberCannotBeTakenWithAnotherKey() {
    Update.Alive takeover =
        new Update.Alive(
            victim.id, victim.generation + 1, 0, insider.address, "", victim.alive().protocol(), 0);
    insider.says(SingleNodeHarness.signed(takeover, SimSigner.of("insider")));

    assertThat(victim.record().generation()).isEqualTo(victim.generation);
    assertThat(harness.swim.stats().dropped(Drop.FORGED)).isEqualTo(1);
  }

  @Test
  void unsignedRecordOfAStrangerIsRefused() {
    insider.says(harness.stranger("plain").alive());

    assertThat(harness.swim.membership().members()).hasSize(8);
    signing.assertForged();
  }

  @Test
  void refutationCannotBeForgedByAnotherMember() {
    insider.says(new Update.Refuted(victim.handle(), 1, insider.alive(1).signature()));

    assertThat(victim.record().incarnation()).isZero();
    signing.assertForged();
  }

  @Test
  void leaveCannotBeForgedByAnotherMember() {
    insider.says(new Update.Left(victim.handle(), 0, insider.left().signature()));

    assertThat(victim.status()).isEqualTo(MemberStatus.ALIVE);
    signing.assertForged();
  }

  @Test
  void stateCannotBeForgedByAnotherMember() {
    Update.State genuine = stateOf(victim, "blue");
    insider.says(
        new Update.State(
            genuine.handle(),
            0,
            1,
            0,
            0,
            List.of(new Update.Entry("color", 1, "red")),
            genuine.signature()));

    assertThat(victim.record().state()).isEmpty();
    signing.assertForged();
  }

  @Test
  void incarnationInAForgedHeaderIsIgnored() {
    victim.incarnation = 7; // another member forges the victim's address and handle
    victim.says();

    assertThat(victim.record().incarnation()).isZero();
  }

  @Test
  void leaveAndDeathOfAnUnknownMemberAreNotRemembered() {
    Actor later = harness.stranger("later");
    later.signer = SimSigner.of("later");
    insider.says(new Update.Left(later.handle(), 0), new Update.Dead(later.handle(), 9, List.of()));
    later.says(later.alive());

    assertThat(later.status()).isEqualTo(MemberStatus.ALIVE);
  }

  // Ids and generations

  @Test
  void refusalByAnotherMemberDoesNotChangeTheGeneration() {
    long before = harness.swim.membership().self().generation();
    insider.says(new JoinRefused(0, RefusalReason.STALE_GENERATION, before + 1, ""));

    assertThat(harness.swim.membership().self().generation()).isEqualTo(before);
  }

  @Test
  void idOfAMemberThatLeftMayBeTakenUnlessItsKeyLasts() {
    Actor lasting = harness.member("k", SimSigner.of("k").lasting());
    insider.says(victim.left(), lasting.left());
    for (Actor former : List.of(victim, lasting)) {
      Actor successor = harness.stranger(former.id.value());
      successor.generation = former.generation + 1;
      successor.signer = SimSigner.of("other");
      successor.says(successor.alive());
    }

    assertThat(victim.status()).isEqualTo(MemberStatus.ALIVE);
    assertThat(victim.record().generation()).isEqualTo(victim.generation + 1);
    assertThat(lasting.status()).isEqualTo(MemberStatus.LEFT);
  }

  @Test
  void idOfADeadMemberIsKeptForItsKey() {
    harness.advanceTime(Duration.ofNanos(ConfirmationPolicy.KNOWN_NANOS));
    victim.answers = false;
    harness.advanceTime(Duration.ofSeconds(40));
    assertThat(victim.status()).isEqualTo(MemberStatus.DEAD);
    Actor thief = harness.stranger(victim.id.value());
    thief.generation = victim.generation + 1;
    thief.signer = SimSigner.of("thief");
    thief.says(thief.alive());
    assertThat(victim.status()).isEqualTo(MemberStatus.DEAD);

    Actor again = harness.stranger(victim.id.value());
    again.generation = victim.generation + 1;
    again.signer = victim.signer;
    again.says(again.alive());
    harness.advanceTime(Duration.ofMillis(1));
    assertThat(again.status()).isEqualTo(MemberStatus.ALIVE);
  }

  @Test
  void wrongTargetOverUdpRemovesNoMember() {
    victim.answers = false;
    harness.advanceTime(Duration.ofSeconds(3));
    for (Effect effect : harness.effects()) {
      if (effect instanceof Effect.Sent sent && sent.to().equals(victim.address)) {
        for (Message message : sent.messages()) {
          if (message instanceof Ping ping) {
            insider.saysFrom(victim.address, new WrongTarget(ping.nonce(), ping.target()));
          }
        }
      }
    }
    assertThat(victim.status()).isNotEqualTo(MemberStatus.DEAD);
  }

  @Test
  void memberThatDoesNotSignYetIsAcceptedWhereThatIsAllowed() {
    SingleNodeHarness moving =
        new SingleNodeHarness(SwimConfig.lan(), List.of(), SimSigner.of("self").lenient());
    Actor plain = moving.member("plain");
    Actor signing = moving.member("signing", SimSigner.of("signing"));
    plain.says(new Update.Left(signing.handle(), 0), new Update.Refuted(plain.handle(), 1));

    assertThat(plain.record().incarnation()).isEqualTo(1);
    assertThat(signing.status()).isEqualTo(MemberStatus.ALIVE);
  }
}
