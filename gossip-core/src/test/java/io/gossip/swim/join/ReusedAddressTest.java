package io.gossip.swim.join;

import static io.gossip.membership.MemberStatus.ALIVE;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.membership.MemberStatus;
import io.gossip.membership.Problem;
import io.gossip.sim.Effect;
import io.gossip.sim.Simulation;
import io.gossip.swim.Seed;
import io.gossip.swim.SingleNodeHarness;
import io.gossip.swim.SingleNodeHarness.Actor;
import io.gossip.swim.SwimConfig;
import io.gossip.wire.JoinMessage.Introduction;
import io.gossip.wire.JoinMessage.IntroductionAnswer;
import io.gossip.wire.JoinMessage.Join;
import io.gossip.wire.JoinMessage.JoinRefused;
import io.gossip.wire.Message;
import io.gossip.wire.ProbeMessage.Ping;
import io.gossip.wire.Proof;
import io.gossip.wire.RefusalReason;
import io.gossip.wire.Update;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** Tests, message by message, what a node does with a process that it meets at a reused address. */
class ReusedAddressTest {
  private static final long STREAM = -1;
  private static final long NONCE = 42;
  private static final long PREVIOUS_PROCESS = 77;
  private static final Seed NAME = new Seed("seeds.test", Simulation.PORT);
  private static final InetSocketAddress SEED = Simulation.address(50);
  private static final InetSocketAddress LOOPBACK =
      new InetSocketAddress(InetAddress.getLoopbackAddress(), Simulation.PORT);

  private SingleNodeHarness harness = new SingleNodeHarness();
  private List<InetSocketAddress> record = List.of();
  private final List<Effect> effects = new ArrayList<>();

  private void startWithSeedAt(InetSocketAddress... addresses) {
    harness = new SingleNodeHarness(SwimConfig.lan(), List.of(NAME));
    record = List.of(addresses);
    passes(Duration.ofMillis(100));
  }

  /** Lets time pass, and answers look-ups. */
  private void passes(Duration time) {
    for (long end = harness.now() + time.toNanos(); harness.now() < end; ) {
      harness.advanceTime(Duration.ofMillis(10));
      for (Effect effect : harness.effects()) {
        effects.add(effect);
        if (effect instanceof Effect.Resolved resolved) {
          harness.swim.resolved(harness.now(), resolved.seed(), record);
          harness.react();
        }
      }
    }
  }

  private List<Message> written() {
    return effects.stream()
        .filter(Effect.Wrote.class::isInstance)
        .flatMap(effect -> ((Effect.Wrote) effect).messages().stream())
        .toList();
  }

  private List<Message> answerTo(Actor sender, Message... request) {
    effects.clear();
    harness.accepts(STREAM, sender.address);
    sender.writes(STREAM, request);
    passes(Duration.ofSeconds(1));
    return written();
  }

  private Proof proofWith(List<Long> members, InetSocketAddress... seeds) {
    Actor other = harness.stranger("other");
    List<Message> answer =
        answerTo(other, new Introduction(NONCE, other.address, members, List.of(seeds)));
    return ((IntroductionAnswer) answer.get(0)).proof();
  }

  private static void assertRefusedAsStranger(List<Message> answer, Actor joiner) {
    assertThat(answer)
        .singleElement()
        .isInstanceOfSatisfying(
            JoinRefused.class,
            refused -> assertThat(refused.reason()).isEqualTo(RefusalReason.STRANGER));
    assertThat(joiner.status()).isNull();
  }

  @Test
  @DisplayName("a known member or a current seed address is a proof")
  void knownMemberIsAProofAlsoAfterItWasForgotten() {
    Actor member = harness.member("member");
    assertThat(proofWith(List.of(5L, member.handle()))).isEqualTo(Proof.MEMBER);

    member.says(new Update.Left(member.handle(), 0));
    harness.swim.forget(harness.now(), member.id);
    assertThat(proofWith(List.of(5L, member.handle()))).isEqualTo(Proof.MEMBER);
  }

  @Test
  void memberThatOnlyAStrangerHasNamedIsNoProof() {
    harness.stranger("stranger").says(new Update.Left(5, 0));
    assertThat(proofWith(List.of(5L))).isEqualTo(Proof.NONE);
  }

  @Test
  void seedAddressIsAProofOnlyAsLongAsTheNameResolvesToIt() {
    startWithSeedAt(SEED);
    assertThat(proofWith(List.of(), SEED)).isEqualTo(Proof.SEED);

    record = List.of(Simulation.address(51));
    assertThat(proofWith(List.of(), SEED)).isEqualTo(Proof.NONE);

    record = List.of();
    assertThat(proofWith(List.of(), Simulation.address(51))).isEqualTo(Proof.NONE);
  }

  @Test
  void loopbackSeedIsNoProof() {
    startWithSeedAt(LOOPBACK);
    assertThat(proofWith(List.of(), LOOPBACK)).isEqualTo(Proof.NONE);
  }

  @Test
  void introductionIsAnsweredWithoutProofWhileTheNameServerHangs() {
    startWithSeedAt(SEED);
    harness.advanceTime(Duration.ofSeconds(10));
    Actor other = harness.stranger("other");
    harness.accepts(STREAM, other.address);
    other.writes(STREAM, new Introduction(NONCE, other.address, List.of(), List.of(SEED)));
    harness.advanceTime(Duration.ofSeconds(2));
    effects.addAll(harness.effects());
    assertThat(written()).containsExactly(new IntroductionAnswer(NONCE, Proof.NONE));
  }

  @Test
  void processThatAnswersNoIntroductionGetsNoRecordAndIsReported() {
    InetAddress blocked = new InetSocketAddress(0).getAddress();
    startWithSeedAt(SEED, new InetSocketAddress(blocked, Simulation.PORT));
    passes(Duration.ofSeconds(6));
    Actor silent = harness.stranger("silent");
    effects.clear();
    silent.says(new Ping(1, PREVIOUS_PROCESS));
    passes(Duration.ofMillis(100));
    for (Effect effect : List.copyOf(effects)) {
      if (effect instanceof Effect.Connected opened && opened.to().equals(silent.address)) {
        harness.swim.connected(harness.now(), opened.stream());
      }
    }
    passes(Duration.ofSeconds(20));

    assertThat(written())
        .singleElement()
        .isInstanceOfSatisfying(
            Introduction.class, sent -> assertThat(sent.seeds()).containsExactly(SEED));
    assertThat(harness.swim.problems(harness.now()))
        .extracting(Problem::kind)
        .contains(Problem.Kind.KEPT_APART);
  }

  @Test
  void joinerThatWasSentByAnUnknownMemberIsRefused() {
    Actor member = harness.member("member");
    Actor joiner = harness.stranger("joiner");
    Join sentByStranger = new Join(NONCE, false, 5);
    assertRefusedAsStranger(answerTo(joiner, sentByStranger, joiner.alive()), joiner);

    answerTo(joiner, new Join(NONCE, false, member.handle()), joiner.alive());
    assertThat(joiner.status()).isEqualTo(ALIVE);
  }

  @Test
  void recordFromAnUnknownSenderCountsOnlyInADatagramThatNamesThisProcess() {
    Actor other = harness.stranger("other");
    other.namesReceiver = false;
    other.says(other.alive());
    other.says(new Ping(1, PREVIOUS_PROCESS), other.alive());
    assertThat(other.status()).isNull();

    other.says(new Ping(2, harness.self()), other.alive());
    assertThat(other.status()).isEqualTo(ALIVE);
  }

  @Test
  void pingToTheAddressOfADeadMemberCarriesNoRecords() {
    List<Actor> members = harness.members(2);
    Actor dead = members.get(1);
    dead.answers = false;
    harness.advanceTime(Duration.ofSeconds(30));
    assertThat(dead.status()).isEqualTo(MemberStatus.DEAD);
    harness.effects();

    Actor restarting = harness.stranger("restarting");
    for (int i = 0; i < 600; i++) {
      restarting.generation++;
      members.get(0).says(restarting.alive());
      harness.advanceTime(Duration.ofMillis(50));
    }

    assertThat(harness.sent(Message.class, dead))
        .hasAtLeastOneElementOfType(Ping.class)
        .doesNotHaveAnyElementsOfTypes(Update.Alive.class);
  }
}
