package io.gossip.swim;

import static io.gossip.membership.MemberStatus.ALIVE;
import static io.gossip.membership.MemberStatus.DEAD;
import static io.gossip.membership.MemberStatus.LEFT;
import static io.gossip.membership.MemberStatus.SUSPECT;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.membership.Evidence;
import io.gossip.membership.Member;
import io.gossip.membership.Membership;
import io.gossip.membership.MembershipEvent;
import io.gossip.membership.MembershipEvent.Failed;
import io.gossip.membership.MembershipEvent.Joined;
import io.gossip.membership.MembershipEvent.Left;
import io.gossip.membership.MembershipEvent.Recovered;
import io.gossip.membership.MembershipEvent.Suspected;
import io.gossip.membership.MembershipEvent.Updated;
import io.gossip.sim.Effect;
import io.gossip.sim.Simulation;
import io.gossip.swim.SingleNodeHarness.Actor;
import io.gossip.wire.ProbeMessage.Ack;
import io.gossip.wire.ProbeMessage.Ping;
import io.gossip.wire.Protocol;
import io.gossip.wire.Update;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** Tests how a node applies the statements of others (SWIM §4.2, the order of preference). */
class StateRulesTest {
  private final SingleNodeHarness harness = new SingleNodeHarness();

  private static Update.Suspect suspicion(Actor subject, int incarnation, Actor accuser) {
    return new Update.Suspect(
        subject.handle(),
        incarnation,
        List.of(new Update.Charge(accuser.handle(), Evidence.UNANSWERED)));
  }

  private Update.Suspect suspicionOfSelf(int incarnation, Actor accuser) {
    return new Update.Suspect(
        harness.swim.membership().self().identity().handle(),
        incarnation,
        List.of(new Update.Charge(accuser.handle(), Evidence.UNANSWERED)));
  }

  /** Returns the updates of one kind that these members are sent within the next 300 ms. */
  private <U extends Update> List<U> spread(Class<U> kind, Actor... to) {
    harness.effects();
    harness.advanceTime(Duration.ofMillis(300));
    List<Effect> effects = harness.effects();
    List<U> told = new ArrayList<>();
    for (Actor actor : to) {
      told.addAll(SingleNodeHarness.messages(effects, kind, actor.address));
    }
    return told;
  }

  private int ownIncarnation() {
    return harness.swim.membership().self().incarnation();
  }

  @Test
  @DisplayName("a suspicion of an unknown member is ignored")
  void suspicionOfAStrangerIsIgnored() {
    Actor b = harness.member("b");
    Actor unknown = harness.stranger("unknown");
    harness.effects();
    b.says(suspicion(unknown, 0, b));
    assertThat(harness.events()).isEmpty();
    assertThat(unknown.status()).isNull();
  }

  @Test
  @DisplayName("the death of an unknown member is no event, but is remembered")
  void deathOfAStrangerOnlyLeavesATombstone() {
    Actor b = harness.member("b");
    Actor unknown = harness.stranger("unknown");
    harness.effects();
    b.says(new Update.Dead(unknown.handle(), 3, List.of()));
    assertThat(harness.events()).isEmpty();
    b.says(unknown.alive(3));
    assertThat(harness.events()).isEmpty();
    b.says(unknown.alive(4));
    assertThat(harness.events()).singleElement().isInstanceOf(Joined.class);
  }

  @Test
  @DisplayName("a new member joins once, however often it is heard of, and is passed on")
  void newMemberJoinsOnce() {
    List<Actor> others = harness.members(2);
    harness.advanceTime(Duration.ofSeconds(5));
    Actor newcomer = harness.stranger("newcomer");
    harness.effects();
    others.get(0).says(newcomer.alive());
    others.get(1).says(newcomer.alive());
    assertThat(harness.events()).containsExactly(new Joined(newcomer.record(), null));
    assertThat(spread(Update.Alive.class, others.get(0), others.get(1))).contains(newcomer.alive());
  }

  @Test
  @DisplayName("a suspect is cleared by a higher incarnation, not by an equal one")
  void suspectIsClearedByAHigherIncarnationOnly() {
    List<Actor> others = harness.members(3);
    Actor subject = others.get(0);
    harness.advanceTime(Duration.ofSeconds(2));
    subject.answers = false;
    subject.incarnation = 0;
    harness.advanceTime(Duration.ofSeconds(2));
    harness.effects();
    Actor accuser = others.get(1);
    accuser.says(suspicion(subject, 5, accuser)); // heard of in an incarnation not seen before
    assertThat(subject.status()).isEqualTo(SUSPECT);
    harness.effects();
    accuser.says(subject.alive(5));
    assertThat(harness.events()).isEmpty();
    assertThat(subject.status()).isEqualTo(SUSPECT);
    accuser.says(subject.alive(6));
    assertThat(harness.events())
        .singleElement()
        .isInstanceOf(Recovered.class)
        .extracting(MembershipEvent::member)
        .isEqualTo(subject.record());
    assertThat(subject.record().incarnation()).isEqualTo(6);
    harness.advanceTime(Duration.ofSeconds(1));
    assertThat(subject.status()).isIn(ALIVE, SUSPECT);
  }

  @Test
  @DisplayName("a higher incarnation with another address or zone is an update, no join")
  void changeOfAddressIsAnUpdate() {
    List<Actor> others = harness.members(2);
    Actor subject = others.get(0);
    Member before = subject.record();
    harness.effects();
    others
        .get(1)
        .says(
            new Update.Alive(
                subject.id, subject.generation, 1, subject.address, "west", Protocol.RANGE, 0));
    assertThat(harness.events()).containsExactly(new Updated(subject.record(), before));
    assertThat(subject.record().zone()).isEqualTo("west");
  }

  @Test
  @DisplayName("an old record of this node is ignored, and a false one is refuted")
  void falseRecordOfThisNodeIsRefuted() {
    Actor b = harness.member("b");
    Member self = harness.swim.membership().self();
    b.says(
        new Update.Alive(
            self.id(), self.generation(), 0, Simulation.address(77), "", Protocol.RANGE, 0));
    int refuting = ownIncarnation();
    assertThat(refuting).isPositive();
    b.says(
        new Update.Alive(self.id(), self.generation(), 0, self.address(), "", Protocol.RANGE, 0));
    assertThat(ownIncarnation()).isEqualTo(refuting);
    assertThat(harness.swim.membership().self().address()).isEqualTo(self.address());
  }

  @Test
  @DisplayName("a suspect refutes with a higher incarnation, and all others are told")
  void suspectRefutesByRaisingItsIncarnation() {
    Actor b = harness.member("b");
    harness.effects();
    b.says(suspicionOfSelf(4, b));
    assertThat(ownIncarnation()).isEqualTo(5);
    assertThat(harness.swim.membership().self().status()).isEqualTo(ALIVE);
    assertThat(harness.swim.report(harness.now()).localHealth()).isEqualTo(1);
    assertThat(spread(Update.Alive.class, b))
        .filteredOn(alive -> alive.id().equals(harness.swim.membership().self().id()))
        .isNotEmpty()
        .allMatch(alive -> alive.incarnation() == 5);
  }

  @Test
  @DisplayName("an old suspicion of this node changes nothing")
  void oldSuspicionOfThisNodeChangesNothing() {
    Actor b = harness.member("b");
    b.says(suspicionOfSelf(4, b));
    int health = harness.swim.report(harness.now()).localHealth();
    b.says(suspicionOfSelf(4, b));
    assertThat(ownIncarnation()).isEqualTo(5);
    assertThat(harness.swim.report(harness.now()).localHealth()).isEqualTo(health);
  }

  @Test
  @DisplayName("suspicion and death in a lower incarnation are ignored")
  void oldAccusationsAreIgnored() {
    List<Actor> others = harness.members(2);
    Actor subject = others.get(0);
    others.get(1).says(subject.alive(3));
    harness.effects();
    others.get(1).says(suspicion(subject, 2, others.get(1)));
    others.get(1).says(new Update.Dead(subject.handle(), 2, List.of()));
    assertThat(harness.events()).isEmpty();
    assertThat(subject.status()).isEqualTo(ALIVE);
  }

  @Test
  @DisplayName("a death is one event, and an alive of the same incarnation does not undo it")
  void deathIsOneEventAndNoOldAliveUndoesIt() {
    List<Actor> others = harness.members(3);
    Actor subject = others.get(0);
    subject.answers = false;
    harness.advanceTime(Duration.ofMillis(1_100)); // what was heard from it is no longer fresh
    harness.effects();
    others.get(1).says(new Update.Dead(subject.handle(), 1, List.of()));
    others.get(2).says(new Update.Dead(subject.handle(), 1, List.of()));
    assertThat(harness.events()).singleElement().isInstanceOf(Failed.class);
    others.get(1).says(subject.alive(1));
    assertThat(harness.events()).isEmpty();
    assertThat(subject.status()).isEqualTo(DEAD);
    Member dead = harness.swim.membership().departed().get(0);
    others.get(1).says(subject.alive(2));
    assertThat(harness.events()).containsExactly(new Joined(subject.record(), dead));
  }

  @Test
  @DisplayName("a node refutes its own death while it runs, and accepts it while it leaves")
  void ownDeathIsRefutedUnlessLeaving() {
    Actor b = harness.member("b");
    b.answers = false;
    long handle = harness.swim.membership().self().identity().handle();
    b.says(new Update.Dead(handle, 7, List.of()));
    assertThat(ownIncarnation()).isEqualTo(8);
    harness.swim.leave(harness.now());
    b.says(new Update.Dead(handle, 8, List.of()));
    assertThat(ownIncarnation()).isEqualTo(8);
    assertThat(harness.swim.membership().self().status()).isEqualTo(LEFT);
  }

  @Test
  @DisplayName("LEFT is a leave and no failure, and final for the generation")
  void leftIsFinal() {
    List<Actor> others = harness.members(2);
    Actor leaver = others.get(0);
    harness.effects();
    leaver.says(new Update.Left(leaver.handle(), 0));
    assertThat(harness.events()).singleElement().isInstanceOf(Left.class);
    others.get(1).says(leaver.alive(9));
    others.get(1).says(suspicion(leaver, 9, others.get(1)));
    others.get(1).says(new Update.Dead(leaver.handle(), 9, List.of()));
    assertThat(harness.events()).isEmpty();
    assertThat(leaver.status()).isEqualTo(LEFT);
  }

  @Test
  @DisplayName("after the last incarnation a new generation begins")
  void lastIncarnationIsFollowedByANewGeneration() {
    Actor b = harness.member("b");
    Member before = harness.swim.membership().self();
    b.says(suspicionOfSelf(-1, b));
    Member after = harness.swim.membership().self();
    assertThat(after.generation()).isGreaterThan(before.generation());
    assertThat(after.incarnation()).isZero();
    assertThat(after.status()).isEqualTo(ALIVE);
  }

  @Test
  @DisplayName("a packet of the suspect with a higher incarnation clears it")
  void packetOfTheSuspectClearsIt() {
    List<Actor> others = harness.members(3);
    Actor subject = others.get(0);
    others.get(1).says(suspicion(subject, 1, others.get(1)));
    assertThat(subject.status()).isEqualTo(SUSPECT);
    harness.effects();
    subject.incarnation = 2;
    subject.says(new Ack(1, 0)); // answers no ping, but comes from the suspect
    assertThat(harness.events())
        .singleElement()
        .isInstanceOf(Recovered.class)
        .extracting(MembershipEvent::member)
        .isEqualTo(subject.record());
    assertThat(subject.record().incarnation()).isEqualTo(2);
  }

  @Test
  @DisplayName("old records do not bring a leaving node back")
  void leavingNodeStaysLeft() {
    Actor b = harness.member("b");
    b.answers = false;
    Member self = harness.swim.membership().self();
    harness.swim.leave(harness.now());
    b.says(
        new Update.Alive(self.id(), self.generation(), 3, self.address(), "", Protocol.RANGE, 0));
    b.says(suspicionOfSelf(0, b));
    assertThat(harness.swim.membership().self().status()).isEqualTo(LEFT);
    assertThat(ownIncarnation()).isZero();
  }

  @Test
  @DisplayName("a view that was read does not change")
  void viewThatWasReadDoesNotChange() {
    Actor b = harness.member("b");
    Membership before = harness.swim.membership();
    List<Member> members = List.copyOf(before.members());
    b.says(new Update.Left(b.handle(), 0));
    assertThat(before.members()).isEqualTo(members);
    assertThat(harness.swim.membership()).isNotSameAs(before);
    assertThat(harness.swim.membership()).isSameAs(harness.swim.membership());
  }

  @Test
  @DisplayName("an accusation from another member is passed on with its own accusers")
  void importedAccusationKeepsItsAccusers() {
    List<Actor> others = harness.members(4);
    Actor subject = others.get(0);
    Actor accuser = others.get(1);
    accuser.says(suspicion(subject, 1, accuser));
    List<Update.Suspect> told =
        spread(Update.Suspect.class, others.get(1), others.get(2), others.get(3));
    assertThat(told).isNotEmpty();
    assertThat(told)
        .allMatch(suspect ->
            suspect
                .charges()
                .equals(List.of(new Update.Charge(accuser.handle(), Evidence.UNANSWERED))));
  }

  @Test
  @DisplayName("the timer of a refuted suspicion has no effect on the next one")
  void oldTimerOfARefutedSuspicionHasNoEffect() {
    List<Actor> others = harness.members(4);
    Actor subject = others.get(0);
    Actor accuser = others.get(1);
    subject.answers = false;
    accuser.says(suspicion(subject, 1, accuser));
    harness.advanceTime(Duration.ofMillis(1_900));
    harness.events();
    accuser.says(subject.alive(2));
    accuser.says(suspicion(subject, 2, accuser));
    harness.advanceTime(Duration.ofSeconds(1)); // the first would have run out by now
    assertThat(harness.events())
        .extracting(MembershipEvent::getClass)
        .containsExactly(castToEvent(Recovered.class), castToEvent(Suspected.class));
    assertThat(subject.status()).isEqualTo(SUSPECT);
  }

  @SuppressWarnings("unchecked")
  private static Class<MembershipEvent> castToEvent(Class<? extends MembershipEvent> kind) {
    return (Class<MembershipEvent>) kind;
  }

  @Test
  @DisplayName("a dead member that pings is told so, and is back once it refutes")
  void deadMemberThatPingsIsToldAndComesBack() {
    List<Actor> others = harness.members(3);
    Actor subject = others.get(0);
    subject.answers = false;
    harness.advanceTime(Duration.ofMillis(1_100));
    others.get(1).says(new Update.Dead(subject.handle(), 1, List.of()));
    assertThat(subject.status()).isEqualTo(DEAD);
    harness.effects();
    subject.says(new Ping(5, harness.swim.membership().self().identity().handle()));
    assertThat(harness.sent(Update.Dead.class, subject))
        .containsExactly(new Update.Dead(subject.handle(), 1, List.of()));
    subject.incarnation = 2;
    subject.says(subject.alive());
    assertThat(subject.status()).as("as long as it does not answer").isEqualTo(DEAD);
    subject.answers = true;
    harness.advanceTime(Duration.ofMillis(500));
    assertThat(subject.status()).isEqualTo(ALIVE);
  }

  @Test
  void updateOfTheOwnStateIsToldToTheOthers() {
    Actor b = harness.member("b");
    harness.effects();
    harness.swim.update(harness.now(), Map.of("colour", "blue"));
    harness.react();
    assertThat(spread(Update.State.class, b))
        .isNotEmpty()
        .allMatch(state -> state.entries().equals(List.of(new Update.Entry("colour", 1, "blue"))));
  }
}
