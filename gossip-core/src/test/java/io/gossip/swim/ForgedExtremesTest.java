package io.gossip.swim;

import static io.gossip.membership.MemberStatus.ALIVE;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.membership.Evidence;
import io.gossip.membership.Identity;
import io.gossip.membership.Member;
import io.gossip.membership.NodeId;
import io.gossip.sim.Simulation;
import io.gossip.swim.SingleNodeHarness.Actor;
import io.gossip.swim.SwimReport.Phase;
import io.gossip.swim.engine.Swim;
import io.gossip.wire.Protocol;
import io.gossip.wire.Update;
import java.time.Duration;
import java.util.List;
import java.util.function.LongFunction;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Tests lies that keep the rules of the protocol but use extremes: highest numbers and final
 * statuses.
 */
class ForgedExtremesTest {

  private static final int HIGHEST = -1; // unsigned
  private static final long YEAR_MILLIS = Duration.ofDays(365).toMillis();

  /** The lies about b, each of which is one message made from its handle. */
  static Stream<LongFunction<Update>> lies() {
    return Stream.of(
        b -> new Update.Refuted(b, 1_000),
        b -> new Update.Refuted(b, HIGHEST - 1),
        b -> new Update.Refuted(b, HIGHEST),
        b -> new Update.Suspect(b, 7, List.of(new Update.Charge(9, Evidence.SILENT))),
        b -> new Update.Suspect(b, HIGHEST, List.of(new Update.Charge(9, Evidence.REFUSED))),
        b -> new Update.Dead(b, 0, List.of()),
        b -> new Update.Dead(b, HIGHEST, List.of()),
        b -> new Update.Left(b, 0),
        b -> new Update.Left(b, HIGHEST),
        b -> recordOfB(SingleNodeHarness.GENERATION, HIGHEST),
        b -> recordOfB(SingleNodeHarness.GENERATION + 1, 0),
        b -> recordOfB(SingleNodeHarness.GENERATION + YEAR_MILLIS, HIGHEST));
  }

  private static Update.Alive recordOfB(long generation, int incarnation) {
    return new Update.Alive(
        new NodeId("b"), generation, incarnation, Simulation.address(1), "", Protocol.RANGE, 0);
  }

  @ParameterizedTest
  @MethodSource("lies")
  void memberSurvivesALieAboutItAndTheViewsAgreeAgain(LongFunction<Update> lie) {
    TwoNodes pair = new TwoNodes(SwimConfig.lan());
    pair.a.pings();
    pair.b.pings();
    pair.advanceTime(Duration.ofSeconds(2));

    pair.a.learns(lie.apply(handleOfB(pair)));
    pair.advanceTime(Duration.ofSeconds(60));

    assertThatBothAreMembersOfOneView(pair);
  }

  @ParameterizedTest
  @MethodSource("lies")
  void repeatedLieDoesNotRemoveTheMember(LongFunction<Update> lie) {
    TwoNodes pair = new TwoNodes(SwimConfig.lan());
    pair.a.pings();
    pair.b.pings();
    pair.advanceTime(Duration.ofSeconds(2));

    for (int i = 0; i < 200; i++) {
      Update told = lie.apply(handleOfB(pair));
      pair.a.learns(told);
      pair.b.learns(told);
      pair.advanceTime(Duration.ofMillis(100));
    }
    assertThat(pair.b.swim.phase()).isEqualTo(Phase.JOINED);
    assertThat(pair.b.swim.membership().self().status()).isEqualTo(ALIVE);

    pair.advanceTime(Duration.ofSeconds(60));
    assertThatBothAreMembersOfOneView(pair);
  }

  @Test
  void nodeTakesAtMostOneNewGenerationASecondBecauseOfLies() {
    SingleNodeHarness harness = new SingleNodeHarness();
    Actor b = harness.member("b");
    long before = harness.swim.membership().self().generation();
    for (int i = 0; i < 100; i++) {
      b.says(new Update.Left(harness.swim.membership().self().identity().handle(), 0));
    }
    Member first = harness.swim.membership().self();
    assertThat(first.generation()).isEqualTo(before + 1);

    harness.advanceTime(Duration.ofSeconds(1));
    b.says(new Update.Left(first.identity().handle(), 0));
    assertThat(harness.swim.membership().self().generation()).isGreaterThan(first.generation());
  }

  @Test
  void nodeExceedsTheLatestGenerationThatIsAcceptedByOne() {
    SingleNodeHarness harness = new SingleNodeHarness();
    Actor b = harness.member("b");
    Member self = harness.swim.membership().self();
    long latest = SingleNodeHarness.GENERATION + YEAR_MILLIS + harness.now() / 1_000_000;
    b.says(new Update.Alive(self.id(), latest, 0, self.address(), "", Protocol.RANGE, 0));

    assertThat(harness.swim.membership().self().generation()).isEqualTo(latest + 1);
  }

  private static long handleOfB(TwoNodes pair) {
    return pair.b.swim.membership().self().identity().handle();
  }

  private static void assertThatBothAreMembersOfOneView(TwoNodes pair) {
    for (Swim swim : List.of(pair.a.swim, pair.b.swim)) {
      assertThat(swim.phase()).isEqualTo(Phase.JOINED);
      assertThat(swim.membership().members()).hasSize(2);
      assertThat(swim.membership().members())
          .allMatch(member -> member.status() == ALIVE, "is alive");
    }
    assertThat(pair.agree()).isTrue();
    assertThat(new Identity(new NodeId("b"), pair.b.swim.membership().self().generation()).handle())
        .isEqualTo(
            pair.a.swim.membership().find(new NodeId("b")).orElseThrow().identity().handle());
  }
}
