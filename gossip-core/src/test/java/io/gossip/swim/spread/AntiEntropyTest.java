package io.gossip.swim.spread;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.membership.Member;
import io.gossip.membership.MemberStatus;
import io.gossip.membership.NodeId;
import io.gossip.sim.Effect;
import io.gossip.sim.Link;
import io.gossip.sim.SimNode;
import io.gossip.sim.Simulation;
import io.gossip.swim.SingleNodeHarness;
import io.gossip.swim.SingleNodeHarness.Actor;
import io.gossip.swim.SwimConfig;
import io.gossip.swim.TwoNodes;
import io.gossip.wire.ProbeMessage.Ping;
import io.gossip.wire.RepairMessage.BucketHashes;
import io.gossip.wire.RepairMessage.Digest;
import io.gossip.wire.RepairMessage.DigestEntry;
import io.gossip.wire.RepairMessage.Fetch;
import io.gossip.wire.RepairMessage.Offer;
import io.gossip.wire.Update;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class AntiEntropyTest {

  private static final Duration INTERVAL = Duration.ofMillis(500);

  /** Two nodes that know this many members, have told all rumors and have answered each other. */
  private static TwoNodes knowing(int members) {
    return knowing(new TwoNodes(), members, members);
  }

  private static TwoNodes knowing(TwoNodes pair, int membersOfA, int membersOfB) {
    pair.a.pings();
    pair.b.pings();
    pair.a.learns(TwoNodes.members(0, membersOfA, 0));
    pair.b.learns(TwoNodes.members(0, membersOfB, 0));
    pair.rumorsEnd();
    return pair;
  }

  private static void repair(TwoNodes pair) {
    pair.advanceTime(INTERVAL);
    pair.a.pings();
  }

  @Test
  void viewsAreComparedAtTheFirstContactEvenWhileTheyChange() {
    SingleNodeHarness harness = new SingleNodeHarness();
    harness.members(3);
    Actor stranger = harness.stranger("x");
    stranger.disagrees = true;
    stranger.says(stranger.alive()); // this changes the view, so that no repair is due yet
    harness.effects();
    stranger.says(new BucketHashes(1, 0, List.of(1L, 2L)));
    List<Effect> effects = harness.effects();
    assertThat(SingleNodeHarness.messages(effects, Ping.class, stranger.address)).hasSize(1);
    // It has answered the ping, which proves its address, and may get a long answer.
    assertThat(SingleNodeHarness.messages(effects, Digest.class, stranger.address)).isNotEmpty();
  }

  @Test
  void equalViewsAreNotCompared() {
    TwoNodes pair = knowing(300);

    repair(pair);

    assertThat(pair.agree()).isTrue();
    assertThat(pair.a.said(BucketHashes.class)).isEmpty();
    assertThat(pair.b.said(BucketHashes.class)).isEmpty();
    assertThat(pair.bytes()).isLessThan(150); // a ping and its answer
  }

  @Test
  void oneChangeAmongTenThousandCostsThreeKilobytes() {
    TwoNodes pair = knowing(10_000);
    pair.b.learns(TwoNodes.member(1_234, 1));
    pair.rumorsEnd();

    repair(pair);

    assertThat(pair.agree()).isTrue();
    assertThat(pair.a.said(BucketHashes.class)).hasSize(1);
    assertThat(pair.b.said(Digest.class)).hasSize(1);
    assertThat(pair.bytes()).isLessThan(3_000);
  }

  @Test
  void oneChangeAmongThreeHundredCostsLessThanOneKilobyte() {
    TwoNodes pair = knowing(300);
    pair.a.learns(TwoNodes.member(123, 1));
    pair.rumorsEnd();

    repair(pair);

    assertThat(pair.agree()).isTrue();
    assertThat(pair.bytes()).isLessThan(700);
  }

  @Test
  void smallViewsAreComparedByADigestAtOnce() {
    TwoNodes pair = knowing(20);
    pair.b.learns(TwoNodes.member(3, 1));
    pair.rumorsEnd();

    repair(pair);

    assertThat(pair.agree()).isTrue();
    assertThat(pair.a.said(BucketHashes.class)).isEmpty();
    assertThat(pair.a.said(Digest.class)).hasSize(1);
    assertThat(pair.b.said(Update.Alive.class)).contains(TwoNodes.member(3, 1));
  }

  @Test
  void viewsOfDifferentSizesAreComparedFromEitherSide() {
    for (boolean largerBegins : List.of(true, false)) {
      TwoNodes pair = knowing(new TwoNodes(), 2_000, 150);
      TwoNodes.Side beginner = largerBegins ? pair.a : pair.b;

      for (int i = 0; i < 8 && !pair.agree(); i++) {
        pair.advanceTime(INTERVAL);
        beginner.pings();
      }

      assertThat(pair.agree()).as("larger begins: %s", largerBegins).isTrue();
      assertThat(pair.b.swim.membership().members()).hasSize(2_002);
    }
  }

  @Test
  void fewMissingRecordsAreSentAndManyAreOfferedFirst() {
    TwoNodes few = knowing(20);
    few.b.learns(TwoNodes.members(20, 24, 0));
    few.rumorsEnd();
    TwoNodes many = knowing(20);
    many.b.learns(TwoNodes.members(20, 40, 0));
    many.rumorsEnd();

    repair(few);
    repair(many);

    assertThat(few.agree()).isTrue();
    assertThat(few.a.said(Fetch.class)).isEmpty();
    assertThat(few.b.said(Update.Alive.class)).contains(TwoNodes.members(20, 24, 0));
    assertThat(many.agree()).isTrue();
    assertThat(many.b.said(Offer.class).get(0).entries()).hasSize(20);
    assertThat(many.a.said(Fetch.class)).hasSize(1);
  }

  @Test
  void memberThatIsDeadInOneViewBecomesSuspectInTheOther() {
    TwoNodes pair = knowing(20);
    pair.b.learns(new Update.Dead(TwoNodes.handle(5), 0, List.of()));
    pair.rumorsEnd();

    pair.advanceTime(INTERVAL);
    pair.b.pings(); // so that the digest comes from the node that holds the member dead

    assertThat(pair.a.said(Offer.class)).hasSize(1);
    assertThat(pair.b.said(Update.Suspect.class))
        .extracting(Update.Suspect::handle)
        .containsExactly(TwoNodes.handle(5));
    assertThat(pair.a.swim.membership().find(new NodeId("m5")).map(Member::status))
        .contains(MemberStatus.SUSPECT);
  }

  @Test
  void manyRefutationsAreTakenOverWithoutRecordsAndNotMadeRumors() {
    TwoNodes pair = knowing(1_000);
    pair.a.learns(TwoNodes.members(0, 300, 1));
    pair.b.learns(TwoNodes.members(500, 800, 1));
    pair.rumorsEnd();

    repair(pair);

    assertThat(pair.agree()).isTrue();
    assertThat(pair.a.said(Update.Alive.class)).hasSize(1); // itself
    assertThat(pair.b.said(Update.Alive.class)).isEmpty();
    assertThat(pair.a.said(Fetch.class)).isEmpty();
    assertThat(pair.b.said(Fetch.class)).isEmpty();
    assertThat(pair.bytes()).isLessThan(20_000);
    pair.forget();
    repair(pair);
    assertThat(pair.bytes()).isLessThan(150); // no rumors followed
  }

  @Test
  void singleRefutationFromARepairIsToldAsARumor() {
    TwoNodes pair = knowing(300);
    pair.b.learns(TwoNodes.member(7, 1));
    pair.rumorsEnd();
    repair(pair);
    assertThat(pair.agree()).isTrue();

    pair.forget();
    pair.a.pings();

    assertThat(pair.a.swim.report(0).rumors()).isEqualTo(1);
  }

  @Test
  void deadMemberComesBackInTheIncarnationThatADigestShows() {
    TwoNodes pair = knowing(300);
    pair.a.learns(new Update.Dead(TwoNodes.handle(5), 0, List.of()));
    pair.b.learns(TwoNodes.member(5, 1));
    pair.rumorsEnd();

    repair(pair);

    assertThat(pair.agree()).isTrue();
    assertThat(pair.a.swim.membership().find(new NodeId("m5")).map(Member::incarnation))
        .contains(1);
    assertThat(pair.a.said(Fetch.class)).isEmpty();
  }

  @Test
  void leaveIsPassedOnAlthoughTheCapHasNoRoomForAWholeDatagram() {
    SingleNodeHarness harness =
        new SingleNodeHarness(SwimConfig.lan().toBuilder().bandwidth(8_192).build());
    Actor behind = harness.member("b");
    Actor leaver = harness.member("c");
    leaver.says(leaver.left());
    harness.advanceTime(Duration.ofSeconds(5));
    harness.swim.update(harness.now(), Map.of("large", "x".repeat(600)));
    harness.advanceTime(Duration.ofMillis(1));
    harness.effects();

    behind.says(new Offer(List.of(new DigestEntry(leaver.handle(), 0, 0))));

    assertThat(harness.sent(Update.Left.class, behind)).containsExactly(leaver.left());
  }

  @Test
  void digestOfAnotherMemberDoesNotRaiseTheOwnIncarnation() {
    TwoNodes pair = knowing(20);
    long own = pair.a.swim.membership().self().identity().handle();
    SingleNodeHarness harness = new SingleNodeHarness();
    SingleNodeHarness.Actor actor = harness.member("b");
    long self = harness.swim.membership().self().identity().handle();

    actor.says(new Digest(self, self, List.of(new DigestEntry(self, 7, 0))));

    assertThat(harness.swim.membership().self().incarnation()).isZero();
    assertThat(own).isNotEqualTo(self);
  }

  @Test
  void rangesThatDidNotFitComeFirstInTheNextRepair() {
    TwoNodes pair = knowing(4_000);
    pair.b.learns(TwoNodes.members(0, 4_000, 1));
    pair.rumorsEnd();

    assertNextRepairContinues(pair);
  }

  @Test
  void rangesHeldBackByTheBandwidthCapComeFirstInTheNextRepair() {
    TwoNodes pair =
        knowing(new TwoNodes(TwoNodes.QUIET.toBuilder().bandwidth(40_000).build()), 1_500, 1_500);
    pair.b.learns(TwoNodes.members(0, 1_500, 1));
    pair.rumorsEnd();

    assertNextRepairContinues(pair);
  }

  private static void assertNextRepairContinues(TwoNodes pair) {
    List<Digest> first = digestsOfOneRepair(pair);
    assertThat(pair.agree()).isFalse();

    List<Digest> second = digestsOfOneRepair(pair);

    Digest last = first.get(first.size() - 1);
    assertThat(second.get(0).from()).isEqualTo(last.to() + 1);
    for (int i = 0; i < 3 && !pair.agree(); i++) {
      repair(pair);
    }
    assertThat(pair.agree()).isTrue();
  }

  @Test
  void recordsAreSentWithinTheBandwidthCap() {
    TwoNodes pair =
        knowing(new TwoNodes(TwoNodes.QUIET.toBuilder().bandwidth(40_000).build()), 200, 1_200);
    List<Update> states = new ArrayList<>();
    for (int i = 200; i < 1_200; i++) {
      states.add(
          new Update.State(
              TwoNodes.handle(i), 0, 1, 0, 0, List.of(new Update.Entry("k", 1, "v".repeat(60)))));
    }
    pair.b.learns(states.toArray(Update[]::new));
    pair.rumorsEnd();

    for (int i = 0; i < 40 && !pair.agree(); i++) {
      pair.advanceTime(INTERVAL);
      (i % 2 == 0 ? pair.a : pair.b).pings();
    }

    assertThat(pair.agree()).isTrue();
  }

  private static List<Digest> digestsOfOneRepair(TwoNodes pair) {
    pair.forget();
    repair(pair);
    return pair.b.said(Digest.class);
  }

  @Test
  void nextRepairBringsOnlyTheLostDigest() {
    TwoNodes pair = knowing(1_000);
    pair.b.learns(TwoNodes.members(0, 1_000, 1));
    pair.rumorsEnd();
    pair.digestsUntilLoss = 3;

    repair(pair);

    long missing = IntStream.range(0, 1_000).filter(i -> incarnationAtA(pair, i) == 0).count();
    assertThat(missing).isBetween(80L, 140L);
    int digests = pair.b.said(Digest.class).size();
    pair.forget();
    repair(pair);
    assertThat(pair.agree()).isTrue();
    assertThat(pair.b.said(Digest.class)).hasSizeLessThanOrEqualTo(2);
    assertThat(digests).isGreaterThan(6);
  }

  private static int incarnationAtA(TwoNodes pair, int number) {
    return pair.a.swim.membership().find(new NodeId("m" + number)).orElseThrow().incarnation();
  }

  @Test
  void halvesThatChangedDuringACutAgreeSoonAfterItEvenUnderLoss() {
    for (double loss : List.of(0.0, 0.1)) {
      Simulation sim = new Simulation(1).assembled(100).links(Link.lan().withLoss(loss));
      sim.run(Duration.ofSeconds(2));
      sim.partition(sim.nodes().subList(0, 50), sim.nodes().subList(50, 100));
      for (SimNode node : sim.nodes()) {
        node.put("half", "one of its own");
      }
      sim.run(Duration.ofSeconds(2));
      assertThat(sim.converged()).isFalse();

      sim.heal();

      Duration took = sim.runUntil("one hash", () -> haveOneHash(sim), Duration.ofSeconds(20));
      assertThat(took).as("at %s loss", loss).isLessThan(Duration.ofSeconds(10));
      assertThat(sim.falseDeaths()).isEmpty();
    }
  }

  private static boolean haveOneHash(Simulation sim) {
    long hash = sim.node(0).view().hash();
    return sim.nodes().stream().allMatch(node -> node.view().hash() == hash);
  }

  @Test
  void partialBucketHashesAtAnyNumberOfBitsAreAnswered() {
    SingleNodeHarness harness = new SingleNodeHarness(TwoNodes.QUIET);
    SingleNodeHarness.Actor actor = harness.member("b");
    List<Update> others = new ArrayList<>(List.of(TwoNodes.members(0, 400, 0)));
    actor.says(others.toArray(Update[]::new));
    harness.advanceTime(Duration.ofSeconds(1));
    harness.effects();

    for (int bits : List.of(1, 5, 7)) {
      int first = 1 << (bits - 1);
      List<Long> nothing = IntStream.range(first, 1 << bits).mapToObj(i -> 0L).toList();
      actor.says(new BucketHashes(bits, first, nothing));

      List<Digest> digests = harness.sent(Digest.class, actor);
      assertThat(digests).as("at %s bits", bits).isNotEmpty();
      long told = digests.stream().mapToLong(digest -> digest.entries().size()).sum();
      long upperHalf =
          harness.swim.membership().members().stream()
              .filter(member -> member.identity().handle() < 0)
              .count();
      assertThat(told).as("at %s bits", bits).isEqualTo(upperHalf);
    }
  }
}
