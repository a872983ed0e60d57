package io.gossip.swim.join;

import static io.gossip.membership.MemberStatus.ALIVE;
import static io.gossip.membership.MemberStatus.DEAD;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.membership.Member;
import io.gossip.membership.MembershipEvent.Forgotten;
import io.gossip.membership.MembershipEvent.Joined;
import io.gossip.membership.ProtocolRange;
import io.gossip.sim.Effect;
import io.gossip.swim.SingleNodeHarness;
import io.gossip.swim.SingleNodeHarness.Actor;
import io.gossip.swim.SwimConfig;
import io.gossip.swim.view.Peer;
import io.gossip.wire.JoinMessage.Join;
import io.gossip.wire.JoinMessage.JoinAccepted;
import io.gossip.wire.JoinMessage.JoinRefused;
import io.gossip.wire.JoinMessage.Page;
import io.gossip.wire.JoinMessage.PageRequest;
import io.gossip.wire.Message;
import io.gossip.wire.ProbeMessage.Ack;
import io.gossip.wire.ProbeMessage.Watch;
import io.gossip.wire.RefusalReason;
import io.gossip.wire.RepairMessage.Digest;
import io.gossip.wire.RepairMessage.DigestEntry;
import io.gossip.wire.Update;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** Tests how a seed handles a join, what a repair transfers, and how departed members are kept. */
class AdmissionTest {
  private static final long STREAM = -1;

  private static void requestJoin(SingleNodeHarness harness, Actor joiner, Update.Alive record) {
    joiner.writes(STREAM, new Join(42, false, Join.SEED), record);
    harness.advanceTime(Duration.ofMillis(1_500));
  }

  private static List<Message> written(SingleNodeHarness harness) {
    List<Message> written = new ArrayList<>();
    for (Effect effect : harness.effects()) {
      if (effect instanceof Effect.Wrote wrote && wrote.stream() == STREAM) {
        written.addAll(wrote.messages());
      }
    }
    return written;
  }

  @Test
  void joinerThatIsReachedIsTakenInAndGetsTheMembers() {
    SingleNodeHarness harness = new SingleNodeHarness();
    List<Actor> members = harness.members(3);
    Actor joiner = harness.stranger("joiner");
    harness.effects();
    requestJoin(harness, joiner, joiner.alive());
    assertThat(written(harness)).containsExactly(new JoinAccepted(42, 5));
    assertThat(joiner.status()).isEqualTo(ALIVE);
    joiner.writes(STREAM, new PageRequest(0));
    List<Message> page = written(harness);
    assertThat(page.get(0)).isEqualTo(new Page(0));
    for (Actor member : members) {
      assertThat(page).contains(member.alive());
    }
  }

  @Test
  void joinerWhoseSecondRequestIsInvalidLeavesNothingBehind() {
    SingleNodeHarness harness = new SingleNodeHarness();
    Actor joiner = harness.stranger("joiner");
    requestJoin(harness, joiner, joiner.alive());
    assertThat(harness.swim.load().streams()).isEqualTo(1);
    joiner.writes(STREAM, new Join(43, false, Join.SEED));
    assertThat(harness.swim.load().streams()).isZero();
  }

  @Test
  void streamServesAJoinOrAWatchLinkButNotBoth() {
    SingleNodeHarness harness = new SingleNodeHarness();
    Actor joiner = harness.stranger("joiner");
    requestJoin(harness, joiner, joiner.alive());
    joiner.writes(STREAM, new Watch(1, harness.swim.membership().self().identity().handle()));
    assertThat(harness.swim.load().links()).isZero();
  }

  @Test
  void requestOnAStreamThatThisNodeHasOpenedIsDropped() {
    SingleNodeHarness harness = new SingleNodeHarness();
    Actor joiner = harness.stranger("joiner");
    joiner.writes(7, new Join(42, false, Join.SEED), joiner.alive());
    joiner.writes(7, new Watch(1, harness.swim.membership().self().identity().handle()));
    assertThat(harness.swim.load().streams()).isZero();
    assertThat(harness.swim.load().links()).isZero();
  }

  @Test
  @DisplayName("a joiner that cannot be reached is refused with the reason, until it can")
  void joinerThatCannotBeReachedIsRefused() {
    SingleNodeHarness harness = new SingleNodeHarness();
    Actor joiner = harness.stranger("joiner");
    joiner.answers = false;
    requestJoin(harness, joiner, joiner.alive());
    List<Message> answer = written(harness);
    assertThat(answer).hasSize(1);
    assertThat(((JoinRefused) answer.get(0)).reason()).isEqualTo(RefusalReason.UNREACHABLE);
    assertThat(joiner.status()).isNull();
    joiner.answers = true;
    requestJoin(harness, joiner, joiner.alive());
    assertThat(written(harness)).contains(new JoinAccepted(42, 2));
    assertThat(joiner.status()).isEqualTo(ALIVE);
  }

  @Test
  void memberThatMovedAndJoinsAgainIsNotTakenForASecondProcess() {
    SingleNodeHarness harness = new SingleNodeHarness();
    Actor member = harness.member("b");
    Actor other = harness.member("c");
    Actor moved = harness.stranger("b");
    moved.incarnation = Peer.MOVE;
    member.answers = false;
    harness.effects();

    moved.writes(STREAM, new Join(42, false, Join.SEED), moved.alive());
    other.says(moved.alive()); // the news comes while the seed probes the joiner
    harness.advanceTime(Duration.ofMillis(1_500));

    assertThat(written(harness)).contains(new JoinAccepted(42, 3));
  }

  @Test
  @DisplayName("a joiner that speaks no common version is refused with the reason")
  void joinerOfAnotherVersionIsRefused() {
    SingleNodeHarness harness = new SingleNodeHarness();
    Actor joiner = harness.stranger("joiner");
    requestJoin(
        harness,
        joiner,
        new Update.Alive(
            joiner.id, joiner.generation, 0, joiner.address, "", new ProtocolRange(8, 9), 0));
    List<Message> answer = written(harness);
    assertThat(answer).hasSize(1);
    assertThat(((JoinRefused) answer.get(0)).reason()).isEqualTo(RefusalReason.VERSION);
    assertThat(((JoinRefused) answer.get(0)).detail()).contains("8 to 9");
    assertThat(joiner.status()).isNull();
  }

  @Test
  @DisplayName("a joiner from before protocol version 6 is refused with the reason")
  void joinerFromBeforeTheReleaseIsToldToUpgrade() {
    SingleNodeHarness harness = new SingleNodeHarness();
    Actor joiner = harness.stranger("joiner");
    joiner.protocol = new ProtocolRange(1, 5);
    requestJoin(harness, joiner, joiner.alive());

    assertThat(written(harness))
        .singleElement()
        .isInstanceOfSatisfying(
            JoinRefused.class,
            refused ->
                assertThat(refused.detail()).contains("1 to 5", "Upgrade all members to 661aeba6"));
    assertThat(joiner.status()).isNull();
  }

  @Test
  @DisplayName("a leave that overtakes the join of its member is final")
  void leaveThatOvertakesTheJoinIsFinal() {
    SingleNodeHarness harness = new SingleNodeHarness();
    Actor messenger = harness.member("b");
    Actor brief = harness.stranger("brief");
    harness.effects();
    messenger.says(new Update.Left(brief.handle(), 0));
    messenger.says(brief.alive());
    assertThat(harness.events()).isEmpty();
    assertThat(brief.status()).isNull();
  }

  private static Digest digestOf(Actor... believedAlive) {
    List<DigestEntry> entries = new ArrayList<>();
    for (Actor actor : believedAlive) {
      entries.add(new DigestEntry(actor.handle(), actor.incarnation, 0));
    }
    entries.sort((a, b) -> Long.compareUnsigned(a.handle(), b.handle()));
    return new Digest(0, -1, entries);
  }

  @Test
  @DisplayName("a repair passes on a death as a suspicion")
  void repairPassesOnADeathAsASuspicion() {
    SingleNodeHarness harness =
        new SingleNodeHarness(
            SwimConfig.lan().toBuilder().reconnectInterval(Duration.ofHours(9)).build());
    List<Actor> members = harness.members(3);
    Actor dead = members.get(0);
    Actor asking = members.get(1);
    dead.answers = false;
    harness.advanceTime(Duration.ofMillis(1_100));
    members.get(2).says(new Update.Dead(dead.handle(), 0, List.of()));
    assertThat(dead.status()).isEqualTo(DEAD);
    harness.advanceTime(Duration.ofSeconds(20)); // until the rumor is no longer told
    asking.says(digestOf(dead, asking));
    harness.advanceTime(Duration.ofSeconds(3));
    harness.effects();
    asking.says(digestOf(dead, asking));
    List<Effect> effects = harness.effects();
    assertThat(SingleNodeHarness.messages(effects, Update.Suspect.class, asking.address))
        .singleElement()
        .matches(suspect -> suspect.handle() == dead.handle());
    assertThat(SingleNodeHarness.messages(effects, Update.Dead.class, asking.address)).isEmpty();
  }

  @Test
  @DisplayName("a repair passes on a leave as a leave")
  void repairPassesOnALeaveAsALeave() {
    SingleNodeHarness harness = new SingleNodeHarness();
    List<Actor> members = harness.members(2);
    Actor left = members.get(0);
    Actor asking = members.get(1);
    left.says(new Update.Left(left.handle(), 0));
    harness.advanceTime(Duration.ofSeconds(20));
    harness.effects();
    asking.says(digestOf(left, asking));
    assertThat(harness.sent(Update.Left.class, asking))
        .containsExactly(new Update.Left(left.handle(), 0));
  }

  @Test
  void repairBeginsWithTheRecordOfThisNode() {
    SingleNodeHarness harness = new SingleNodeHarness();
    List<Actor> members = harness.members(2);
    harness.advanceTime(Duration.ofSeconds(5));
    Actor other = members.get(0);
    other.disagrees = true;
    harness.effects();
    other.says(new Ack(1, 0));
    List<Message> told =
        SingleNodeHarness.messages(harness.effects(), Message.class, other.address);
    Member self = harness.swim.membership().self();
    assertThat(told.get(0))
        .isEqualTo(
            new Update.Alive(
                self.id(), self.generation(), 0, self.address(), "", self.protocol(), 0));
    assertThat(told.get(1)).isInstanceOf(Digest.class);
    assertThat(((Digest) told.get(1)).entries())
        .extracting(DigestEntry::handle)
        .containsExactlyInAnyOrder(
            self.identity().handle(), members.get(0).handle(), members.get(1).handle());
  }

  private static SingleNodeHarness withShortRetention(Duration tombstones) {
    return new SingleNodeHarness(
        SwimConfig.lan().toBuilder()
            .departedRetention(Duration.ofMinutes(1))
            .tombstoneRetention(tombstones)
            .reconnectInterval(Duration.ofHours(9))
            .build());
  }

  @Test
  @DisplayName("departed members are forgotten after their time, and not brought back")
  void departedAreForgottenAndOldNewsDoesNotBringThemBack() {
    SingleNodeHarness harness = withShortRetention(Duration.ofHours(1));
    List<Actor> members = harness.members(3);
    Actor dead = members.get(0);
    Actor left = members.get(1);
    Actor messenger = members.get(2);
    dead.answers = false;
    harness.advanceTime(Duration.ofMillis(1_100));
    messenger.says(new Update.Dead(dead.handle(), 0, List.of()));
    messenger.says(new Update.Left(left.handle(), 0));
    harness.advanceTime(Duration.ofSeconds(59));
    assertThat(harness.events()).noneMatch(Forgotten.class::isInstance);
    harness.advanceTime(Duration.ofSeconds(61));
    assertThat(harness.events()).filteredOn(Forgotten.class::isInstance).hasSize(2);
    messenger.says(dead.alive(), left.alive());
    assertThat(harness.events()).isEmpty();
    assertThat(harness.swim.membership().departed()).isEmpty();
    messenger.says(dead.alive(1), left.alive(1));
    assertThat(harness.events()).containsExactly(new Joined(dead.record(), null));
  }

  @Test
  void nodeThatIsAloneDropsRumorsAboutForgottenMembers() {
    SingleNodeHarness harness = withShortRetention(Duration.ofMinutes(2));
    List<Actor> members = harness.members(9);
    harness.advanceTime(Duration.ofSeconds(5));
    members.forEach(member -> member.says(new Update.Left(member.handle(), 0)));
    members.forEach(member -> member.answers = member.nacks = false);
    assertThat(harness.swim.load().rumors()).isGreaterThanOrEqualTo(9);
    harness.advanceTime(Duration.ofMinutes(4));
    assertThat(harness.swim.load().tombstones()).isZero();
    assertThat(harness.swim.load().rumors()).isLessThanOrEqualTo(1); // about itself
  }

  @Test
  @DisplayName("when the tombstone is gone the member may join again")
  void memberWhoseTombstoneIsGoneMayJoinAgain() {
    SingleNodeHarness harness = withShortRetention(Duration.ofMinutes(5));
    List<Actor> members = harness.members(2);
    Actor left = members.get(0);
    Actor messenger = members.get(1);
    messenger.says(new Update.Left(left.handle(), 0));
    harness.advanceTime(Duration.ofMinutes(7));
    harness.effects();
    messenger.says(left.alive());
    assertThat(harness.events()).containsExactly(new Joined(left.record(), null));
  }

  @Test
  void forgettingAMemberOnRequestKeepsItsTombstone() {
    SingleNodeHarness harness = new SingleNodeHarness();
    List<Actor> members = harness.members(2);
    Actor left = members.get(0);
    members.get(1).says(new Update.Left(left.handle(), 0));
    harness.effects();
    harness.swim.forget(harness.now(), left.id);
    harness.react();
    assertThat(harness.events()).singleElement().isInstanceOf(Forgotten.class);
    members.get(1).says(left.alive());
    assertThat(harness.events()).isEmpty();
    harness.swim.forget(harness.now(), members.get(1).id);
    harness.react();
    assertThat(harness.events()).isEmpty();
  }
}
