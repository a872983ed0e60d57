package io.gossip.swim.kernel;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.membership.MemberStatus;
import io.gossip.sim.CountingSigner;
import io.gossip.sim.Effect;
import io.gossip.sim.SimSigner;
import io.gossip.swim.Misconduct;
import io.gossip.swim.SingleNodeHarness;
import io.gossip.swim.SingleNodeHarness.Actor;
import io.gossip.swim.SwimConfig;
import io.gossip.swim.SwimStats.Drop;
import io.gossip.wire.JoinMessage.Join;
import io.gossip.wire.ProbeMessage.Ack;
import io.gossip.wire.ProbeMessage.Ping;
import io.gossip.wire.Update;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Tests that a member that lies causes only a bounded number of verifications, and that others are
 * still heard.
 */
class VerificationBudgetTest {

  private final CountingSigner signer = new CountingSigner("self");
  private final SingleNodeHarness harness =
      new SingleNodeHarness(SwimConfig.lan(), List.of(), signer);
  private final List<Actor> members = new ArrayList<>();
  private final Actor victim;
  private final Actor insider;

  VerificationBudgetTest() {
    for (String name : List.of("b", "c", "d", "e", "f", "g", "h")) {
      members.add(harness.member(name, SimSigner.of(name)));
    }
    victim = members.get(0);
    insider = members.get(1);
    harness.effects();
    signer.verifications = 0;
  }

  /** Sends this many packets with one lie each, which seem to come from this member. */
  private void lies(Actor from, int times) {
    for (int i = 0; i < times; i++) {
      from.says(new Update.Refuted(members.get(3).handle(), 1 + i, insider.alive().signature()));
    }
  }

  private static long unchecked(SingleNodeHarness harness) {
    return harness.swim.stats().dropped(Drop.UNCHECKED);
  }

  private long lastPing(Actor to) {
    List<Ping> pings = SingleNodeHarness.messages(harness.effects(), Ping.class, to.address);
    assertThat(pings).as("pings to %s", to.id).isNotEmpty();
    return pings.get(pings.size() - 1).nonce();
  }

  @Test
  void memberThatLiesTooMuchIsNotVerifiedForAWhile() {
    lies(insider, 1_000);
    assertThat(signer.verifications).isEqualTo(VerificationBudget.EACH);
    assertThat(unchecked(harness)).isEqualTo(1_000 - VerificationBudget.EACH);
    assertThat(harness.effects())
        .contains(new Effect.Refused(null, Misconduct.UNCHECKED, "")); // not named without proof

    harness.advanceTime(Duration.ofSeconds(10));
    insider.says(victim.refuted(1));
    assertThat(victim.record().incarnation()).isEqualTo(1);
  }

  @Test
  void memberThatLiesDoesNotUseUpTheBudgetOfOthers() {
    lies(insider, 1_000);
    victim.says(victim.refuted(1));

    assertThat(victim.record().incarnation()).isEqualTo(1);
    assertThat(unchecked(harness)).isEqualTo(1_000 - VerificationBudget.EACH);
  }

  @Test
  void liesFromAllAddressesCostABoundedNumberOfVerifications() {
    for (int i = 0; i < 20; i++) {
      members.add(harness.member("m" + i, SimSigner.of("m" + i)));
    }
    signer.verifications = 0;
    for (int i = 0; i < 100; i++) {
      members.forEach(member -> lies(member, 10));
      harness.advanceTime(Duration.ofMillis(10));
    }
    assertThat(signer.verifications)
        .isBetween(VerificationBudget.EACH, VerificationBudget.ALL + 60);
  }

  @Test
  void updatesFromAForgedAddressCountOnlyInAnAnswerToAPing() {
    Update.State news = members.get(2).state(1, "color", "blue");
    victim.answers = false;
    members.forEach(member -> lies(member, 100));
    victim.says(news);
    assertThat(members.get(2).record().state()).isEmpty();

    victim.says(new Ack(lastPing(victim), 0), news);
    assertThat(members.get(2).record().state()).containsEntry("color", "blue");
  }

  @Test
  void memberThatLiesInItsAnswersIsNamedAndNotVerifiedThereEither() {
    insider.answers = false;
    for (int i = 0; i < 2 * VerificationBudget.EACH; i++) {
      harness.swim.reportFailure(harness.now(), insider.id);
      harness.react();
      long nonce = lastPing(insider);
      insider.says(
          new Ack(nonce, 0), new Update.Refuted(victim.handle(), 1, insider.alive().signature()));
    }
    assertThat(signer.verifications).isEqualTo(VerificationBudget.EACH);
    assertThat(harness.effects())
        .contains(new Effect.Refused(insider.address, Misconduct.UNCHECKED, ""));
    assertThat(insider.status()).isEqualTo(MemberStatus.ALIVE);
  }

  @Test
  void viewsAreComparedOverAStreamWhereDatagramsAreNotVerified() {
    harness.advanceTime(Duration.ofSeconds(30));
    lies(victim, 100);
    harness.effects();
    victim.disagrees = true;
    victim.says(); // its packet shows another view

    List<InetSocketAddress> asked = new ArrayList<>();
    for (Effect effect : harness.effects()) {
      if (effect instanceof Effect.Connected connected) {
        asked.add(connected.to());
      }
    }
    assertThat(asked).containsExactly(victim.address);
  }

  @Test
  void verificationsForJoinersWithFalseSignaturesAreBoundedForEachHost() {
    Actor joiner = harness.stranger("joiner");
    joiner.signer = SimSigner.of("joiner");
    Update.Alive other = harness.stranger("other").alive();
    for (int i = 0; i < 100; i++) {
      long stream = -1L - i;
      harness.accepts(stream, insider.address);
      joiner.writes(
          stream,
          new Join(i, false, Join.SEED),
          new Update.Alive(
              joiner.id,
              joiner.generation,
              0,
              joiner.address,
              "",
              other.protocol(),
              0,
              joiner.alive().owner(),
              insider.alive().signature()));
    }
    assertThat(signer.verifications).isEqualTo(VerificationBudget.EACH);

    harness.accepts(-1_000, joiner.address);
    joiner.writes(-1_000, new Join(7, false, Join.SEED), joiner.alive());
    harness.advanceTime(Duration.ofSeconds(1));
    assertThat(joiner.status()).isEqualTo(MemberStatus.ALIVE);
  }
}
