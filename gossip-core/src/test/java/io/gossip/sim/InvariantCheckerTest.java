package io.gossip.sim;

import static io.gossip.membership.MemberStatus.ALIVE;
import static io.gossip.membership.MemberStatus.DEAD;
import static io.gossip.membership.MemberStatus.LEFT;
import static io.gossip.membership.MemberStatus.SUSPECT;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gossip.membership.Accusation;
import io.gossip.membership.Evidence;
import io.gossip.membership.Member;
import io.gossip.membership.MemberStatus;
import io.gossip.membership.Membership;
import io.gossip.membership.MembershipEvent;
import io.gossip.membership.MembershipEvent.Conflict;
import io.gossip.membership.MembershipEvent.Failed;
import io.gossip.membership.MembershipEvent.Forgotten;
import io.gossip.membership.MembershipEvent.Joined;
import io.gossip.membership.MembershipEvent.Left;
import io.gossip.membership.MembershipEvent.Recovered;
import io.gossip.membership.MembershipEvent.Restarted;
import io.gossip.membership.MembershipEvent.Suspected;
import io.gossip.membership.MembershipEvent.Updated;
import io.gossip.membership.NodeId;
import io.gossip.swim.SwimConfig;
import io.gossip.swim.SwimReport.Phase;
import io.gossip.swim.SwimStats;
import io.gossip.wire.Header;
import io.gossip.wire.PacketWriter;
import io.gossip.wire.Protocol;
import io.gossip.wire.Update;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests that each broken rule is reported. */
class InvariantCheckerTest {
  private static final String CLUSTER = "default";
  private static final Duration TOMBSTONE = Duration.ofHours(1);
  private static final Member SELF = member("a", 1, 0, ALIVE);
  private static final Member B = member("b", 1, 0, ALIVE);
  private static final List<Accusation> ACCUSED = List.of(new Accusation("c", Evidence.UNANSWERED));

  private final SwimStats stats = new SwimStats();
  private final MemberHistory memberHistory = new MemberHistory();
  private final InvariantChecker checker =
      new InvariantChecker(
          SELF.id(),
          SwimConfig.lan().toBuilder()
              .departedRetention(TOMBSTONE)
              .tombstoneRetention(TOMBSTONE)
              .build(),
          memberHistory,
          new RareEventCounts(),
          true);
  private long version;
  private long now;

  private static Member member(String id, long generation, int incarnation, MemberStatus status) {
    return new Member(
        new NodeId(id),
        generation,
        incarnation,
        status,
        Simulation.address(id.charAt(0) - 'a'),
        "",
        Protocol.RANGE,
        0,
        Map.of());
  }

  @BeforeEach
  void bothMembersExist() {
    memberHistory.addOwnRecord(CLUSTER, SELF, stats);
    memberHistory.addOwnRecord(CLUSTER, B, stats);
  }

  private void checkViewWith(Member... others) {
    List<Member> members = new ArrayList<>(List.of(SELF));
    List<Member> departed = new ArrayList<>();
    for (Member other : others) {
      (other.status().isActive() ? members : departed).add(other);
    }
    members.sort(Comparator.comparing(Member::id));
    checker.checkView(now, new Membership(++version, 0, SELF, members, departed), Phase.JOINED);
  }

  private void passes(MembershipEvent event) {
    checker.published(event);
    if (event instanceof Forgotten) {
      checkViewWith();
    } else {
      checkViewWith(event.member());
    }
  }

  private void fails(MembershipEvent event, String rule) {
    assertThatThrownBy(() -> passes(event))
        .isInstanceOf(Violation.class)
        .hasMessageContaining(rule);
  }

  @Test
  void validHistoryOfAMemberPasses() {
    passes(new Joined(B, null));
    passes(new Suspected(B.with(SUSPECT), ACCUSED, List.of()));
    passes(new Recovered(B, List.of()));
    Member again = member("b", 2, 0, ALIVE);
    memberHistory.addOwnRecord(CLUSTER, again, stats);
    passes(new Restarted(again, B));
    Member changed = again.withState(1, Map.of("k", "v"));
    memberHistory.addOwnRecord(CLUSTER, changed, stats);
    passes(new Updated(changed, again));
    passes(new Failed(changed.with(DEAD), ACCUSED, Duration.ZERO, Duration.ZERO, List.of()));
    Member back = changed.with(ALIVE, 1);
    memberHistory.addOwnRecord(CLUSTER, back, stats);
    passes(new Joined(back, changed.with(DEAD)));
    passes(new Left(back.with(LEFT)));
    passes(new Forgotten(back.with(LEFT)));
  }

  @Test
  void lowerIncarnationIsReported() {
    Member later = B.with(ALIVE, 3);
    memberHistory.addOwnRecord(CLUSTER, later, stats);
    passes(new Joined(later, null));
    assertThatThrownBy(() -> checkViewWith(B)).hasMessageContaining("S1");
  }

  @Test
  void lowerGenerationIsReported() {
    Member later = member("b", 5, 0, ALIVE);
    memberHistory.addOwnRecord(CLUSTER, later, stats);
    passes(new Joined(later, null));
    fails(new Updated(B, later), "S1");
  }

  @Test
  void incarnationThatTheMemberNeverHadIsReported() {
    fails(new Joined(B.with(ALIVE, 1), null), "S2");
  }

  @Test
  void memberThatNeverExistedIsReported() {
    fails(new Joined(member("c", 1, 0, ALIVE), null), "S2");
  }

  @Test
  void stateThatTheMemberNeverWroteIsReported() {
    fails(new Joined(B.withState(0, Map.of("k", "v")), null), "S2");
    memberHistory.addOwnRecord(CLUSTER, B.withState(7, Map.of("k", "v")), stats);
    fails(new Recovered(B, List.of()), "S8");
  }

  @Test
  void stateVersionAboveThatOfItsOwnerIsReported() {
    fails(new Joined(B.withState(1, Map.of()), null), "S2");
  }

  @Test
  void valueThatItsOwnerNeverWroteIsReportedInAnOldState() {
    memberHistory.addOwnRecord(CLUSTER, B.withState(7, Map.of("k", "v")), stats);
    fails(new Joined(B.withState(3, Map.of("k", "other")), null), "S2");
  }

  @Test
  void stateWithoutAnEarlierKeyOfItsOwnerIsReported() {
    Member first = B.withState(1, Map.of("k", "v"));
    memberHistory.addOwnRecord(CLUSTER, first, stats);
    memberHistory.addOwnRecord(CLUSTER, B.withState(2, Map.of("k", "v", "l", "w")), stats);
    memberHistory.addOwnRecord(CLUSTER, B.withState(3, Map.of("k", "v", "l", "x")), stats);
    passes(new Joined(B.withState(2, Map.of("k", "v")), null));
    fails(new Updated(B.withState(2, Map.of("l", "w")), B.withState(2, Map.of("k", "v"))), "S2");
  }

  @Test
  void incompleteStateIsReported() {
    Member whole = B.withState(2, Map.of("k", "v", "l", "w"));
    memberHistory.addOwnRecord(CLUSTER, whole, stats);
    passes(new Joined(whole, null));
    memberHistory.addOwnRecord(
        CLUSTER, B.withState(3, Map.of("k", "v", "l", "w", "m", "x")), stats);
    memberHistory.addOwnRecord(CLUSTER, B.withState(4, Map.of("k", "v", "m", "x")), stats);
    memberHistory.addOwnRecord(CLUSTER, B.withState(5, Map.of("k", "y", "m", "x")), stats);
    Member without = B.withState(4, Map.of("k", "v", "m", "x"));
    passes(new Updated(without, whole)); // the owner did remove this key
    fails(new Updated(B.withState(4, Map.of("m", "x")), without), "S2");
  }

  @Test
  void lowerStateVersionIsReported() {
    Member changed = B.withState(5, Map.of("k", "v"));
    memberHistory.addOwnRecord(CLUSTER, changed, stats);
    passes(new Joined(changed, null));
    Member before = B.withState(4, Map.of());
    fails(new Updated(before, changed), "S1");
  }

  @Test
  void accusationWithoutAFailedProbeOfTheAccuserIsReported() {
    List<Update.Charge> charges =
        List.of(new Update.Charge(B.identity().handle(), Evidence.SILENT));
    assertThatThrownBy(() -> memberHistory.checkAccusers(7, 0, charges)).hasMessageContaining("S2");
  }

  @Test
  void deadMemberThatIsAliveWithoutARefutationIsReported() {
    passes(new Joined(B, null));
    passes(new Failed(B.with(DEAD), ACCUSED, Duration.ZERO, Duration.ZERO, List.of()));
    fails(new Joined(B, B.with(DEAD)), "S3");
  }

  @Test
  void forgottenMemberMustNotReturnBeforeItsTombstoneExpires() {
    passes(new Joined(B, null));
    passes(new Left(B.with(LEFT)));
    passes(new Forgotten(B.with(LEFT)));
    now = TOMBSTONE.toNanos() / 100 * 94;
    fails(new Joined(B, null), "S3");
  }

  @Test
  void forgottenMemberMayReturnAfterItsTombstoneHasExpired() {
    passes(new Joined(B, null));
    passes(new Left(B.with(LEFT)));
    passes(new Forgotten(B.with(LEFT)));
    now = TOMBSTONE.toNanos();
    passes(new Joined(B, null));
  }

  @Test
  void deathOfAMemberThatHasLeftIsReported() {
    passes(new Joined(B, null));
    passes(new Left(B.with(LEFT)));
    fails(new Failed(B.with(DEAD), ACCUSED, Duration.ZERO, Duration.ZERO, List.of()), "S5");
    assertThatThrownBy(() -> checkViewWith(B.with(DEAD))).hasMessageContaining("S5");
  }

  @Test
  void memberOfAnotherClusterIsReported() {
    Member stranger = member("c", 1, 0, ALIVE);
    memberHistory.addOwnRecord("other", stranger, stats);
    fails(new Joined(stranger, null), "S7");
  }

  @Test
  void processThatTakesTooManyGenerationsIsReported() {
    for (int generation = 1; generation <= 6; generation++) {
      checkViewOfSelf(member("a", generation, 0, ALIVE));
    }
    assertThatThrownBy(() -> checkViewOfSelf(member("a", 7, 0, ALIVE))).hasMessageContaining("S9");
  }

  @Test
  void newGenerationsAreAllowedAgainAfterAConflict() {
    for (int generation = 1; generation <= 6; generation++) {
      checkViewOfSelf(member("a", generation, 0, ALIVE));
    }
    checker.published(new Conflict(member("a", 6, 0, ALIVE), B.address()));
    for (int generation = 7; generation <= 11; generation++) {
      checkViewOfSelf(member("a", generation, 0, ALIVE));
    }
    assertThatThrownBy(() -> checkViewOfSelf(member("a", 12, 0, ALIVE))).hasMessageContaining("S9");
  }

  private void checkViewOfSelf(Member self) {
    checker.checkView(
        now, new Membership(++version, 0, self, List.of(self), List.of()), Phase.JOINED);
  }

  @Test
  void processThatSuspectsItselfIsReported() {
    Member suspected = SELF.with(SUSPECT);
    Membership view = new Membership(1, 0, suspected, List.of(suspected), List.of());
    assertThatThrownBy(() -> checker.checkView(0, view, Phase.JOINED)).hasMessageContaining("S6");
    Membership absent = new Membership(2, 0, SELF, List.of(), List.of());
    assertThatThrownBy(() -> checker.checkView(0, absent, Phase.JOINED)).hasMessageContaining("S6");
  }

  @Test
  void accusationWithoutARefutationIsReported() {
    Update.Suspect suspect =
        new Update.Suspect(
            SELF.identity().handle(), 4, List.of(new Update.Charge(9, Evidence.SILENT)));
    PacketWriter writer = new PacketWriter(200);
    writer.begin(new Header(1, 0, Header.clusterHash("default"), 9, 0, 0), 200);
    writer.add(suspect);
    ByteBuffer packet = writer.finish();
    checker.readDatagram(packet);
    assertThatThrownBy(() -> checker.checkAfterDatagram(SELF, SELF.with(ALIVE, 4), Phase.JOINED))
        .hasMessageContaining("S6");
    checker.checkAfterDatagram(SELF, SELF.with(ALIVE, 5), Phase.JOINED);
    checker.checkAfterDatagram(SELF, SELF, Phase.LEAVING);
    Member another = member("a", 2, 0, ALIVE);
    checker.checkAfterDatagram(another, another, Phase.JOINED);
    checker.checkAfterDatagram(SELF.with(ALIVE, 5), SELF.with(ALIVE, 5), Phase.JOINED);
  }

  @Test
  void leavingProcessMaySeeItselfAsLeft() {
    Member left = SELF.with(LEFT);
    checker.checkView(0, new Membership(1, 0, left, List.of(), List.of()), Phase.LEAVING);
  }

  @Test
  void changeWithoutAnEventIsReported() {
    assertThatThrownBy(() -> checkViewWith(B)).hasMessageContaining("S8");
    passes(new Joined(B, null));
    assertThatThrownBy(() -> checkViewWith(B.with(SUSPECT))).hasMessageContaining("S8");
    assertThatThrownBy(this::checkViewWith).hasMessageContaining("S8");
  }

  @Test
  void eventsOutOfOrderAreReported() {
    fails(new Suspected(B.with(SUSPECT), ACCUSED, List.of()), "S8");
    fails(new Left(B.with(LEFT)), "S8");
    fails(new Forgotten(B.with(DEAD)), "S8");
    fails(new Joined(B, B.with(DEAD)), "S8");
    passes(new Joined(B, null));
    fails(new Joined(B, null), "S8");
    fails(new Recovered(B, List.of()), "S8");
    fails(new Suspected(B.with(SUSPECT), List.of(), List.of()), "S8");
    fails(new Restarted(B, B), "S8");
    fails(new Updated(B, B.with(SUSPECT)), "S8");
    passes(new Suspected(B.with(SUSPECT), ACCUSED, List.of()));
    fails(new Suspected(B.with(SUSPECT), ACCUSED, List.of()), "S8");
  }

  @Test
  void viewOutOfOrderIsReported() {
    checker.published(new Joined(B, null));
    Membership view = new Membership(1, 0, SELF, List.of(B, SELF), List.of());
    assertThatThrownBy(() -> checker.checkView(0, view, Phase.JOINED))
        .hasMessageContaining("order");
  }

  @Test
  void viewWhoseVersionDoesNotRiseIsReported() {
    checkViewWith();
    version = 0;
    assertThatThrownBy(this::checkViewWith).hasMessageContaining("follows");
  }

  @Test
  void lightCheckCoversMembersWithEvents() {
    InvariantChecker light =
        new InvariantChecker(
            SELF.id(), SwimConfig.lan(), memberHistory, new RareEventCounts(), false);
    light.published(new Joined(B, null));
    light.checkView(0, view(1, SELF, B), Phase.JOINED);
    light.published(new Suspected(B.with(SUSPECT), ACCUSED, List.of()));
    assertThatThrownBy(() -> light.checkView(0, view(2, SELF, B), Phase.JOINED))
        .hasMessageContaining("S8");
  }

  @Test
  void lightCheckCoversEveryRecordFromTimeToTime() {
    InvariantChecker light =
        new InvariantChecker(
            SELF.id(), SwimConfig.lan(), memberHistory, new RareEventCounts(), false);
    light.published(new Joined(B, null));
    light.checkView(0, view(1, SELF, B), Phase.JOINED);
    Member raised = B.with(ALIVE, 1);
    light.checkView(0, view(2, SELF, raised), Phase.JOINED);
    assertThatThrownBy(() -> light.checkWholeView(0, view(2, SELF, raised)))
        .hasMessageContaining("S2");
    assertThatThrownBy(() -> light.checkView(0, view(200, SELF, raised), Phase.JOINED))
        .hasMessageContaining("S2");
  }

  private static Membership view(long version, Member... members) {
    return new Membership(version, 0, SELF, List.of(members), List.of());
  }

  @Test
  void departedMemberAmongTheActiveIsReported() {
    passes(new Joined(B, null));
    checker.published(new Failed(B.with(DEAD), ACCUSED, Duration.ZERO, Duration.ZERO, List.of()));
    Membership view = new Membership(9, 0, SELF, List.of(SELF, B.with(DEAD)), List.of());
    assertThatThrownBy(() -> checker.checkView(0, view, Phase.JOINED)).hasMessageContaining("list");
  }
}
