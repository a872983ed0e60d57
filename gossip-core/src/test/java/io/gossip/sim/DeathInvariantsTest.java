package io.gossip.sim;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gossip.membership.Accusation;
import io.gossip.membership.Evidence;
import io.gossip.membership.Member;
import io.gossip.membership.MemberStatus;
import io.gossip.membership.Membership;
import io.gossip.membership.MembershipEvent.Failed;
import io.gossip.membership.NodeId;
import io.gossip.swim.SwimConfig;
import io.gossip.swim.SwimStats.Counter;
import io.gossip.wire.ProbeMessage.Ack;
import io.gossip.wire.ProbeMessage.Ping;
import io.gossip.wire.Protocol;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests that deaths and answers against the rules are reported. */
class DeathInvariantsTest {
  private static final long SECOND = 1_000_000_000L;
  private static final long LATER = Long.MAX_VALUE;
  private static final long OWN = 7;
  private static final Membership VIEW = view(10);

  private final Map<Counter, Long> counts = new EnumMap<>(Counter.class);
  private final DeathInvariants deathInvariants =
      new DeathInvariants("a", SwimConfig.lan(), counter -> counts.getOrDefault(counter, 0L));
  private long now = 100 * SECOND;

  private static Membership view(int members) {
    List<Member> all = new ArrayList<>();
    for (int i = 0; i < members; i++) {
      all.add(member("m" + i));
    }
    return new Membership(1, 0, all.get(0), all, List.of());
  }

  private static Member member(String id) {
    return new Member(
        new NodeId(id),
        1,
        0,
        MemberStatus.ALIVE,
        Simulation.address(1),
        "",
        Protocol.RANGE,
        0,
        Map.of());
  }

  private void counts(Counter counter) {
    counts.merge(counter, 1L, Long::sum);
  }

  private void receivesFromAMember() {
    deathInvariants.beforeTurn(now, LATER);
    deathInvariants.beforeDatagram(now, true);
    deathInvariants.afterDatagram(List.of(), OWN, OWN);
    deathInvariants.afterTurn(now, VIEW, false);
  }

  private static void fails(String rule, Runnable step) {
    assertThatThrownBy(step::run).isInstanceOf(Violation.class).hasMessageContaining(rule);
  }

  /** Lets a timer fire, at which the process declares a member dead. */
  private void declares(String name, Duration suspectedFor, Evidence evidence) {
    declares(name, suspectedFor, new Accusation("a", evidence));
  }

  private void declares(String name, Duration suspectedFor, Accusation... accusations) {
    deathInvariants.beforeTurn(now, LATER);
    counts(Counter.DEATHS_DECLARED);
    deathInvariants.publishes(
        new Failed(
            member(name).with(MemberStatus.DEAD),
            List.of(accusations),
            suspectedFor,
            suspectedFor,
            List.of()));
    deathInvariants.afterTurn(now, VIEW, true);
  }

  private void finalProbeOf(String name) {
    long handle = member(name).identity().handle();
    deathInvariants.sends(now, List.of(new Ping(1, handle)));
    deathInvariants.sends(now, List.of(new Ping(1, handle)));
  }

  @Test
  void correctDeathPasses() {
    receivesFromAMember();
    finalProbeOf("m1");
    assertThatCode(() -> declares("m1", Duration.ofSeconds(3), Evidence.SILENT))
        .doesNotThrowAnyException();
  }

  @Test
  void deathBeforeTheShortestSuspicionEndsIsReported() {
    receivesFromAMember();
    finalProbeOf("m1");
    fails("too early", () -> declares("m1", Duration.ofMillis(1_999), Evidence.SILENT));
  }

  @Test
  void confirmedCrashNeedsNoSuspicionAndNoFinalProbe() {
    receivesFromAMember();
    finalProbeOf("m1");
    now += SECOND / 10;
    assertThatCode(() ->
            declares(
                "m1",
                Duration.ZERO,
                new Accusation("a", Evidence.REFUSED),
                new Accusation("b", Evidence.REFUSED)))
        .doesNotThrowAnyException();
  }

  @Test
  void crashThatOnlyTheProcessItselfFoundIsReported() {
    receivesFromAMember();
    finalProbeOf("m1");
    now += SECOND / 10;
    fails("its own accusation", () -> declares("m1", Duration.ZERO, Evidence.REFUSED));
  }

  @Test
  void refusalWithoutTimeForAnAnswerIsReported() {
    receivesFromAMember();
    finalProbeOf("m1");
    now += SECOND / 100;
    fails("does not wait", () -> declares("m1", Duration.ZERO, Evidence.REFUSED));
  }

  @Test
  void deathWithoutAFinalProbeIsReported() {
    receivesFromAMember();
    fails("final probe", () -> declares("m1", Duration.ofSeconds(3), Evidence.SILENT));
    finalProbeOf("m2");
    now += 3 * SECOND;
    receivesFromAMember();
    fails("final probe", () -> declares("m2", Duration.ofSeconds(3), Evidence.SILENT));
  }

  @Test
  void moreDeathsThanTheRateLimitAreReported() {
    receivesFromAMember();
    for (int i = 1; i <= 3; i++) {
      finalProbeOf("m" + i);
    }
    declares("m1", Duration.ofSeconds(3), Evidence.SILENT);
    declares("m2", Duration.ofSeconds(3), Evidence.SILENT);
    fails("at a time", () -> declares("m3", Duration.ofSeconds(3), Evidence.SILENT));
  }

  @Test
  void deathDeclaredByAnIsolatedProcessIsReported() {
    receivesFromAMember();
    now += 2 * SECOND;
    finalProbeOf("m1");
    fails("is isolated", () -> declares("m1", Duration.ofSeconds(3), Evidence.SILENT));
    now += 40 * SECOND; // after the isolation hold
    finalProbeOf("m2");
    assertThatCode(() -> declares("m2", Duration.ofSeconds(3), Evidence.SILENT))
        .doesNotThrowAnyException();
  }

  @Test
  void unnoticedPauseIsReported() {
    deathInvariants.beforeTurn(now, now - SECOND);
    fails("has paused", () -> deathInvariants.afterTurn(now, VIEW, true));
    deathInvariants.beforeTurn(now, now - SECOND);
    counts(Counter.PAUSES);
    deathInvariants.afterTurn(now, VIEW, true);
  }

  @Test
  void deathRightAfterAPauseIsReported() {
    deathInvariants.beforeTurn(now, now - SECOND);
    counts(Counter.PAUSES);
    deathInvariants.afterTurn(now, VIEW, true);
    finalProbeOf("m1");
    now += SECOND + SECOND / 4;
    fails("after a pause", () -> declares("m1", Duration.ofSeconds(3), Evidence.SILENT));
  }

  @Test
  void answerWithoutAQuestionIsReported() {
    deathInvariants.sends(now, List.of(new Ping(5, 9)));
    deathInvariants.beforeTurn(now, LATER);
    counts(Counter.PROBES_DIRECT);
    deathInvariants.afterDatagram(List.of(new Ack(5, 0)), OWN, OWN);
    deathInvariants.beforeTurn(now, LATER);
    counts(Counter.PROBES_DIRECT);
    fails(
        "S10",
        () -> deathInvariants.afterDatagram(List.of(new Ack(5, 0)), OWN, OWN)); // accepted already
  }

  @Test
  void answerToAPingForAnotherProcessIsReported() {
    deathInvariants.beforeTurn(now, LATER);
    deathInvariants.sends(now, List.of(new Ack(3, 0)));
    deathInvariants.afterDatagram(List.of(new Ping(3, OWN)), OWN, OWN);
    deathInvariants.beforeTurn(now, LATER);
    deathInvariants.sends(now, List.of(new Ack(3, 0)));
    fails("S9", () -> deathInvariants.afterDatagram(List.of(new Ping(3, OWN + 1)), OWN, OWN));
  }
}
