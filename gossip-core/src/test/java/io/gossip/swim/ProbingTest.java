package io.gossip.swim;

import static io.gossip.membership.MemberStatus.ALIVE;
import static io.gossip.membership.MemberStatus.DEAD;
import static io.gossip.membership.MemberStatus.SUSPECT;
import static io.gossip.swim.SwimStats.Counter.PROBES_DIRECT;
import static io.gossip.swim.SwimStats.Counter.PROBES_FAILED;
import static io.gossip.swim.SwimStats.Counter.PROBES_INDIRECT;
import static io.gossip.swim.SwimStats.Counter.PROBES_STREAM;
import static io.gossip.swim.SwimStats.Counter.SUSPICIONS;
import static io.gossip.swim.SwimStats.Drop.UNEXPECTED;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.membership.Accusation;
import io.gossip.membership.Evidence;
import io.gossip.membership.MembershipEvent.Failed;
import io.gossip.sim.Effect;
import io.gossip.sim.Simulation;
import io.gossip.swim.SingleNodeHarness.Actor;
import io.gossip.wire.Message;
import io.gossip.wire.ProbeMessage.Ack;
import io.gossip.wire.ProbeMessage.Ping;
import io.gossip.wire.ProbeMessage.PingReq;
import io.gossip.wire.ProbeMessage.RelayedAck;
import io.gossip.wire.ProbeMessage.WrongTarget;
import io.gossip.wire.Update;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class ProbingTest {
  private static final Duration PERIOD = Duration.ofSeconds(1);

  private static SwimConfig withoutStreams() {
    return SwimConfig.lan().toBuilder().streamPing(false).build();
  }

  @Test
  @DisplayName("each of two members probes the other, and never itself")
  void theOtherMemberIsProbedInEveryPeriod() {
    SingleNodeHarness harness = new SingleNodeHarness();
    Actor b = harness.member("b");
    harness.effects();
    harness.advanceTime(Duration.ofSeconds(10));
    List<Effect> effects = harness.effects();
    assertThat(SingleNodeHarness.messages(effects, Ping.class, b.address)).hasSize(10);
    assertThat(SingleNodeHarness.messages(effects, Message.class, harness.address)).isEmpty();
  }

  @Test
  @DisplayName("each relay is asked once to ping a silent member, which is then suspected")
  void relaysAreAskedToPingASilentMemberBeforeItIsSuspected() {
    SingleNodeHarness harness = new SingleNodeHarness(withoutStreams());
    List<Actor> members = harness.members(4);
    Actor silent = members.get(0);
    silent.answers = false;
    List<Actor> relays = members.subList(1, 4);
    assertThat(harness.requestsFor(silent, relays)).hasSize(3);
    assertThat(silent.status()).isEqualTo(SUSPECT);
  }

  @Test
  @DisplayName("a member that answers only a relay stays alive")
  void memberThatAnswersARelayStaysAlive() {
    SingleNodeHarness harness = new SingleNodeHarness(withoutStreams());
    List<Actor> members = harness.members(2);
    Actor silent = members.get(0);
    Actor relay = members.get(1);
    silent.answers = false;
    relay.nacks = false;
    PingReq request = harness.requestsFor(silent, List.of(relay)).get(0);
    relay.says(new RelayedAck(request.nonce(), silent.handle(), 0));
    harness.advanceTime(PERIOD);
    assertThat(harness.swim.stats().count(PROBES_INDIRECT)).isEqualTo(1);
    assertThat(harness.swim.stats().count(PROBES_FAILED)).isZero();
    assertThat(silent.status()).isEqualTo(ALIVE);
  }

  @Test
  void memberThatRecoversDuringAProbeIsNotAccusedForIt() {
    SingleNodeHarness harness = new SingleNodeHarness(withoutStreams());
    Actor paused = wakesDuringAProbe(harness, true);
    paused.answers = true;
    harness.advanceTime(PERIOD.multipliedBy(3));
    assertThat(harness.swim.stats().count(PROBES_FAILED)).isEqualTo(1);
    assertThat(harness.swim.stats().count(SUSPICIONS)).isZero();
  }

  @Test
  void memberThatRefutesAnothersSuspicionDuringAProbeIsNotAccusedForIt() {
    SingleNodeHarness harness = new SingleNodeHarness(withoutStreams());
    Actor paused = wakesDuringAProbe(harness, false);
    paused.answers = true;
    harness.advanceTime(PERIOD.multipliedBy(3));
    assertThat(harness.swim.stats().count(PROBES_FAILED)).isEqualTo(1);
    assertThat(harness.swim.stats().count(SUSPICIONS)).isZero();
  }

  @Test
  void memberThatRecoversButStillDoesNotAnswerIsAccusedByTheNextProbe() {
    SingleNodeHarness harness = new SingleNodeHarness(withoutStreams());
    Actor deaf = wakesDuringAProbe(harness, true);
    harness.advanceTime(PERIOD.multipliedBy(3));
    assertThat(deaf.status()).isEqualTo(SUSPECT);
  }

  /** Returns a member that has sent a packet, but has not answered the probe that is running. */
  private static Actor wakesDuringAProbe(SingleNodeHarness harness, boolean isSuspectedHere) {
    List<Actor> members = harness.members(2);
    Actor paused = members.get(0);
    Actor relay = members.get(1);
    harness.advanceTime(PERIOD.multipliedBy(3));
    paused.answers = false;
    relay.nacks = false;
    harness.requestsFor(paused, List.of(relay));
    if (isSuspectedHere) {
      Update.Charge charge = relay.charge(paused, Evidence.UNRESPONSIVE);
      relay.says(new Update.Suspect(paused.handle(), 0, List.of(charge)));
      assertThat(paused.status()).isEqualTo(SUSPECT);
    } else {
      paused.incarnation++;
    }
    paused.says(new Ping(1, harness.self()));
    assertThat(paused.status()).isEqualTo(ALIVE);
    return paused;
  }

  /** Lets time pass until this node opens a stream. */
  private static Effect.Connected connection(SingleNodeHarness harness) {
    harness.effects();
    for (int i = 0; i < 100; i++) {
      harness.advanceTime(Duration.ofMillis(50));
      for (Effect effect : harness.effects()) {
        if (effect instanceof Effect.Connected connected) {
          return connected;
        }
      }
    }
    throw new AssertionError("no stream was opened");
  }

  private static Ping pingOn(SingleNodeHarness harness, long stream) {
    harness.swim.connected(harness.now(), stream);
    harness.react();
    for (Effect effect : harness.effects()) {
      if (effect instanceof Effect.Wrote wrote
          && wrote.stream() == stream
          && wrote.messages().get(0) instanceof Ping ping) {
        return ping;
      }
    }
    throw new AssertionError("no ping was sent on stream " + stream);
  }

  @Test
  @DisplayName("a member that answers over TCP only is alive, and that is counted")
  void memberThatAnswersOverTcpIsAlive() {
    SingleNodeHarness harness = new SingleNodeHarness();
    Actor silent = harness.member("b");
    silent.answers = false;
    Effect.Connected connected = connection(harness);
    assertThat(connected.to()).isEqualTo(silent.address);
    Ping ping = pingOn(harness, connected.stream());
    silent.writes(connected.stream(), new Ack(ping.nonce(), 0));
    assertThat(harness.effects()).contains(new Effect.Closed(connected.stream()));
    assertThat(harness.swim.stats().count(PROBES_STREAM)).isEqualTo(1);
    assertThat(silent.status()).isEqualTo(ALIVE);
  }

  @Test
  @DisplayName("without the TCP ping a silent member is suspected, and no stream is opened")
  void withoutStreamPingNoStreamIsOpened() {
    SingleNodeHarness harness = new SingleNodeHarness(withoutStreams());
    Actor silent = harness.member("b");
    silent.answers = false;
    harness.effects();
    harness.advanceTime(PERIOD.multipliedBy(3));
    assertThat(harness.effects()).noneMatch(Effect.Connected.class::isInstance);
    assertThat(silent.status()).isEqualTo(SUSPECT);
  }

  private static Evidence evidenceAgainst(SingleNodeHarness harness, Actor suspect) {
    harness.advanceTime(PERIOD);
    List<Accusation> accusations = new ArrayList<>();
    for (SwimReport.MemberReport report : harness.swim.report(harness.now()).members()) {
      if (report.member().id().equals(suspect.id)) {
        accusations.addAll(report.accusations());
      }
    }
    assertThat(accusations).hasSize(1);
    return accusations.get(0).evidence();
  }

  @Test
  void outcomeOfTheTcpPingIsTheEvidence() {
    SingleNodeHarness refusing = new SingleNodeHarness();
    refusing.members(4);
    Actor crashed = refusing.member("crashed");
    crashed.answers = false;
    Effect.Connected attempt = connection(refusing);
    refusing.swim.closed(refusing.now(), attempt.stream(), StreamEnd.REFUSED);
    refusing.react();
    assertThat(evidenceAgainst(refusing, crashed)).isEqualTo(Evidence.REFUSED);

    SingleNodeHarness accepting = new SingleNodeHarness();
    accepting.members(4);
    Actor paused = accepting.member("paused");
    paused.answers = false;
    pingOn(accepting, connection(accepting).stream());
    assertThat(evidenceAgainst(accepting, paused)).isEqualTo(Evidence.UNRESPONSIVE);

    SingleNodeHarness encrypted = new SingleNodeHarness();
    encrypted.members(4);
    Actor mute = encrypted.member("mute");
    mute.answers = false;
    encrypted.swim.reached(encrypted.now(), connection(encrypted).stream()); // shows no key
    assertThat(evidenceAgainst(encrypted, mute)).isEqualTo(Evidence.UNRESPONSIVE);

    SingleNodeHarness silent = new SingleNodeHarness();
    silent.members(4);
    Actor gone = silent.member("gone");
    gone.answers = false;
    connection(silent);
    assertThat(evidenceAgainst(silent, gone)).isEqualTo(Evidence.SILENT);
  }

  @Test
  void pingToASuspectCarriesItsSuspicionAndToADeadMemberItsDeath() {
    SingleNodeHarness harness =
        new SingleNodeHarness(
            SwimConfig.lan().toBuilder().reconnectInterval(Duration.ofSeconds(2)).build());
    List<Actor> members = harness.members(3);
    Actor subject = members.get(0);
    Actor accuser = members.get(1);
    subject.answers = false;
    harness.advanceTime(PERIOD.multipliedBy(2));
    List<Update.Charge> charges =
        List.of(new Update.Charge(accuser.handle(), Evidence.UNRESPONSIVE));
    accuser.says(new Update.Suspect(subject.handle(), 1, charges));
    harness.effects();
    harness.advanceTime(PERIOD.multipliedBy(4));
    assertThat(pingedWith(harness, subject))
        .isNotEmpty()
        .allMatch(
            first -> first instanceof Update.Suspect told && told.handle() == subject.handle());
    accuser.says(new Update.Dead(subject.handle(), 1, charges));
    harness.effects();
    harness.advanceTime(PERIOD.multipliedBy(20));
    assertThat(pingedWith(harness, subject))
        .isNotEmpty()
        .allMatch(first -> first.equals(new Update.Dead(subject.handle(), 1, List.of())));
  }

  /** Returns the first message of each packet with a ping for an actor; the rest is dropped. */
  private static List<Message> pingedWith(SingleNodeHarness harness, Actor actor) {
    List<Message> first = new ArrayList<>();
    for (Effect effect : harness.effects()) {
      if (effect instanceof Effect.Sent sent
          && sent.to().equals(actor.address)
          && sent.messages().stream().anyMatch(Ping.class::isInstance)) {
        first.add(sent.messages().get(0));
      }
    }
    return first;
  }

  @Test
  @DisplayName("a ping meant for another member is answered with the node's own identity")
  void pingMeantForAnotherMemberIsAnsweredWithTheOwnIdentity() {
    SingleNodeHarness harness = new SingleNodeHarness();
    Actor b = harness.member("b");
    harness.effects();
    b.says(new Ping(42, 4711));
    Effect.Sent answer =
        harness.effects().stream()
            .filter(Effect.Sent.class::isInstance)
            .map(Effect.Sent.class::cast)
            .findFirst()
            .orElseThrow();
    assertThat(answer.to()).isEqualTo(b.address);
    assertThat(answer.messages()).containsExactly(new WrongTarget(42, 4711));
    assertThat(answer.header().sender())
        .isEqualTo(harness.swim.membership().self().identity().handle());
  }

  @Test
  void memberIsDeadAtOnceWhenAnotherAnswersAtItsAddress() {
    SingleNodeHarness harness = new SingleNodeHarness();
    List<Actor> members = harness.members(5);
    Actor former = members.get(2);
    Actor successor = former.replacedBy("heir");
    harness.effects();
    Ping asked = null;
    while (asked == null) {
      harness.advanceTime(Duration.ofMillis(10));
      List<Ping> pings = harness.sent(Ping.class, former);
      asked = pings.isEmpty() ? null : pings.get(0);
    }
    successor.says(new WrongTarget(asked.nonce(), asked.target()));
    Failed failed = (Failed) harness.events().get(0);
    assertThat(failed.member().id()).isEqualTo(former.id);
    assertThat(failed.accusations())
        .containsExactly(new Accusation("self", Evidence.WRONG_IDENTITY));
    assertThat(former.status()).isEqualTo(DEAD);
  }

  @Test
  @DisplayName("an ack counts only from the member that was probed, and only in time")
  void ackOfAnotherMemberAndLateAckAreIgnored() {
    SingleNodeHarness harness = new SingleNodeHarness(withoutStreams());
    Actor b = harness.member("b");
    Actor c = harness.member("c");
    b.answers = false;
    harness.effects();
    Ping asked = null;
    while (asked == null) {
      harness.advanceTime(Duration.ofMillis(10));
      List<Ping> pings = harness.sent(Ping.class, b);
      asked = pings.isEmpty() ? null : pings.get(0);
    }
    long direct = harness.swim.stats().count(PROBES_DIRECT);
    c.says(new Ack(asked.nonce(), 0));
    assertThat(harness.swim.stats().dropped(UNEXPECTED)).isEqualTo(1);
    assertThat(harness.swim.stats().count(PROBES_DIRECT)).isEqualTo(direct);

    harness.advanceTime(PERIOD);
    assertThat(harness.swim.stats().count(PROBES_FAILED)).isEqualTo(1);
    direct = harness.swim.stats().count(PROBES_DIRECT);
    b.says(new Ack(asked.nonce(), 0));
    assertThat(harness.swim.stats().dropped(UNEXPECTED)).isEqualTo(2);
    assertThat(harness.swim.stats().count(PROBES_DIRECT)).isEqualTo(direct);
  }

  @Test
  void suspicionRumorIsCheckedByThreeMembersAndNotByAll() {
    int looking = 0;
    for (int other = 0; other < 20; other++) {
      SingleNodeHarness harness = new SingleNodeHarness(withoutStreams());
      List<Actor> members = harness.members(20); // each was heard just now
      Actor accuser = members.get((other + 1) % 20);
      Actor subject = members.get(other);
      harness.effects();
      accuser.says(
          new Update.Suspect(
              subject.handle(),
              0,
              List.of(new Update.Charge(accuser.handle(), Evidence.UNANSWERED))));
      assertThat(subject.status()).isEqualTo(ALIVE);
      looking += harness.sent(Ping.class, subject).size();
    }
    // Of the 21 members, 20 could probe the suspect; this node is only sometimes one of the three
    // that do.
    assertThat(looking).isBetween(1, 6);
  }

  @Test
  @DisplayName("an answer goes to the sender of the question, and is no longer than it")
  void answerToAStrangersAddressIsNoLongerThanTheQuestion() {
    SingleNodeHarness harness = new SingleNodeHarness();
    Actor b = harness.member("b");
    harness.effects();
    Ping ping = new Ping(42, harness.swim.membership().self().identity().handle());
    b.saysFrom(Simulation.address(99), ping);
    List<Effect> effects = harness.effects();
    assertThat(SingleNodeHarness.messages(effects, Message.class, b.address)).isEmpty();
    assertThat(SingleNodeHarness.messages(effects, Message.class, Simulation.address(99)))
        .containsExactly(new Ack(42, 0));
  }

  @Test
  @DisplayName("each of five is probed once in five periods, in another order each time")
  void eachMemberIsProbedOncePerRoundInChangingOrder() {
    SingleNodeHarness harness = new SingleNodeHarness();
    List<Actor> members = harness.members(5);
    harness.advanceTime(Duration.ofMillis(900));
    Set<List<String>> orders = new LinkedHashSet<>();
    for (int round = 0; round < 5; round++) {
      List<String> order = new ArrayList<>();
      for (int period = 0; period < 5; period++) {
        harness.effects();
        harness.advanceTime(PERIOD);
        List<Effect> effects = harness.effects();
        for (Actor member : members) {
          SingleNodeHarness.messages(effects, Ping.class, member.address)
              .forEach(ping -> order.add(member.id.value()));
        }
      }
      orders.add(order);
    }
    // Rounds may begin anywhere among these periods: over five rounds each member has five turns.
    List<String> all = new ArrayList<>();
    orders.forEach(all::addAll);
    assertThat(orders).hasSizeGreaterThan(1);
    for (Actor member : members) {
      long times = all.stream().filter(member.id.value()::equals).count();
      assertThat(times).isBetween(4L, 6L);
    }
  }

  @Test
  @DisplayName("members that are dead or have left are not probed in turn")
  void departedMembersAreNotProbedInTurn() {
    SingleNodeHarness harness =
        new SingleNodeHarness(
            SwimConfig.lan().toBuilder().reconnectInterval(Duration.ofHours(9)).build());
    List<Actor> members = harness.members(3);
    Actor dead = members.get(0);
    Actor left = members.get(1);
    harness.advanceTime(PERIOD.multipliedBy(2));
    dead.answers = false;
    members.get(2).says(new Update.Dead(dead.handle(), 0, List.of()));
    left.says(new Update.Left(left.handle(), 0));
    harness.effects();
    harness.advanceTime(Duration.ofSeconds(20));
    List<Effect> effects = harness.effects();
    assertThat(SingleNodeHarness.messages(effects, Ping.class, dead.address)).isEmpty();
    assertThat(SingleNodeHarness.messages(effects, Ping.class, left.address)).isEmpty();
    assertThat(SingleNodeHarness.messages(effects, Ping.class, members.get(2).address)).hasSize(20);
  }

  @Test
  @DisplayName("a probe whose target leaves ends quietly")
  void probeOfAMemberThatLeavesEndsQuietly() {
    SingleNodeHarness harness = new SingleNodeHarness(withoutStreams());
    List<Actor> members = harness.members(3);
    Actor leaver = members.get(0);
    leaver.answers = false;
    harness.effects();
    while (harness.sent(Ping.class, leaver).isEmpty()) {
      harness.advanceTime(Duration.ofMillis(10));
    }
    leaver.says(new Update.Left(leaver.handle(), 0));
    harness.effects();
    harness.advanceTime(PERIOD.multipliedBy(2));
    List<Effect> effects = harness.effects();
    for (Actor other : members) {
      assertThat(SingleNodeHarness.messages(effects, PingReq.class, other.address)).isEmpty();
    }
    assertThat(effects).noneMatch(Effect.Published.class::isInstance);
  }
}
