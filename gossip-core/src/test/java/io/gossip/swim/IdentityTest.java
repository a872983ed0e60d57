package io.gossip.swim;

import static io.gossip.membership.MemberStatus.ALIVE;
import static io.gossip.swim.Clusters.grown;
import static io.gossip.swim.Clusters.others;
import static io.gossip.swim.SwimStats.Drop.FUTURE;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.membership.Member;
import io.gossip.membership.MembershipEvent.Conflict;
import io.gossip.membership.MembershipEvent.Failed;
import io.gossip.membership.MembershipEvent.Joined;
import io.gossip.membership.MembershipEvent.Restarted;
import io.gossip.membership.MembershipEvent.Suspected;
import io.gossip.sim.NodeSpec;
import io.gossip.sim.Seeds;
import io.gossip.sim.SimNode;
import io.gossip.sim.Simulation;
import io.gossip.swim.SingleNodeHarness.Actor;
import io.gossip.swim.SwimReport.Phase;
import io.gossip.wire.Protocol;
import io.gossip.wire.Update;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class IdentityTest {

  @Test
  @DisplayName("a new process with the old id at the old address is a restart, at once")
  void restartIsSeenAtOnceAndWithoutSuspicion() {
    Seeds.each(
        10,
        seed -> {
          Simulation sim = grown(seed, 6);
          SimNode again = sim.restart(sim.node(4));
          assertThat(sim.runUntilConverged(Duration.ofSeconds(5)))
              .isLessThan(Duration.ofSeconds(2));
          sim.run(Duration.ofSeconds(10));
          for (SimNode other : others(sim, again)) {
            assertThat(other.events(Restarted.class, again)).hasSize(1);
            assertThat(other.events(Suspected.class, again)).isEmpty();
            assertThat(other.events(Failed.class, again)).isEmpty();
          }
        });
  }

  @Test
  @DisplayName("a new process with the old id at another address has moved")
  void memberMoves() {
    Seeds.each(
        10,
        seed -> {
          Simulation sim = grown(seed, 6);
          SimNode former = sim.node(4);
          SimNode moved = sim.replace(former, former.spec().at(Simulation.address(50)));
          sim.runUntilConverged(Duration.ofSeconds(5));
          for (SimNode other : others(sim, moved)) {
            assertThat(other.events(Restarted.class, moved)).hasSize(1);
            assertThat(other.record(moved.id()))
                .extracting(Member::address)
                .isEqualTo(Simulation.address(50));
          }
        });
  }

  @Test
  void restartDuringProbesOfThePreviousProcessIsARestart() {
    Seeds.each(
        10,
        seed -> {
          Simulation sim = grown(seed, 6);
          for (int i = 0; i < 5; i++) {
            sim.run(Duration.ofMillis(sim.random().nextInt(1_000)));
            sim.crash(sim.node(4));
            sim.run(Duration.ofMillis(sim.random().nextInt(1_500)));
            sim.restart(sim.node(4));
          }
          sim.runUntilConverged(Duration.ofSeconds(20));
        });
  }

  @Test
  @DisplayName("late news of a previous process is ignored")
  void newsOfAPreviousProcessIsIgnored() {
    SingleNodeHarness harness = new SingleNodeHarness();
    Actor b = harness.member("b");
    Member known = b.record();
    harness.effects();
    Actor messenger = harness.member("c");
    harness.effects();
    messenger.says(new Update.Alive(b.id, b.generation - 1, 9, b.address, "", Protocol.RANGE, 0));
    assertThat(harness.events()).isEmpty();
    assertThat(b.record()).isEqualTo(known);
  }

  @Test
  @DisplayName("a generation more than a year ahead is refused and counted")
  void generationFarAheadIsRefused() {
    SingleNodeHarness harness = new SingleNodeHarness();
    Actor b = harness.member("b");
    harness.effects();
    long ahead = SingleNodeHarness.GENERATION + Duration.ofDays(366).toMillis();
    b.says(new Update.Alive(b.id, ahead, 0, b.address, "", Protocol.RANGE, 0));
    Member self = harness.swim.membership().self();
    b.says(new Update.Alive(self.id(), ahead, 0, self.address(), "", Protocol.RANGE, 0));
    assertThat(harness.events()).isEmpty();
    assertThat(harness.swim.stats().dropped(FUTURE)).isEqualTo(2);
    assertThat(harness.swim.membership().self()).isEqualTo(self);
  }

  @Test
  @DisplayName("a member with another id at a known address replaces the former member")
  void anotherIdAtAKnownAddressReplacesTheFormerMember() {
    Seeds.each(
        10,
        seed -> {
          Simulation sim = grown(seed, 6);
          SimNode former = sim.node(4);
          SimNode successor = sim.replace(former, former.spec().withId("heir"));
          sim.runUntilConverged(Duration.ofSeconds(5));
          for (SimNode other : others(sim, successor)) {
            assertThat(other.events(Failed.class, former)).hasSize(1);
            assertThat(other.events(Joined.class, successor)).hasSize(1);
          }
        });
  }

  @Test
  @DisplayName("of two live processes with one id the newer keeps it, and the older is told")
  void newerOfTwoProcessesWithOneIdKeepsIt() {
    Seeds.each(
        10,
        seed -> {
          Simulation sim = grown(seed, 6);
          SimNode older = sim.node(4);
          NodeSpec spec = older.spec();
          SimNode newer = sim.start(spec.at(Simulation.address(50)));
          sim.runUntil(
              "the older gives way", () -> older.phase() == Phase.CONFLICT, Duration.ofSeconds(20));
          assertThat(older.events(Conflict.class, older)).hasSize(1);
          List<SimNode> rest = others(sim, older);
          sim.runUntil(
              "the newer is a member", () -> Simulation.converged(rest), Duration.ofSeconds(10));
          sim.run(Duration.ofSeconds(60));
          assertThat(newer.phase()).isEqualTo(Phase.JOINED);
          assertThat(newer.self().generation()).isGreaterThan(older.self().generation());
          assertThat(Simulation.converged(rest)).isTrue();
        });
  }

  @Test
  @DisplayName("… also when they started on two sides of a cut")
  void conflictOfIdsAcrossACutIsSettledAfterIt() {
    Seeds.each(
        5,
        seed -> {
          Simulation sim = grown(seed, 6);
          SimNode older = sim.node(4);
          SimNode newer =
              sim.start(older.spec().at(Simulation.address(50)).withSeeds(sim.spec(0).seeds()));
          sim.partition(
              List.of(sim.node(0), sim.node(1), newer),
              List.of(sim.node(2), sim.node(3), older, sim.node(5)));
          sim.run(Duration.ofSeconds(40));
          sim.heal();
          sim.runUntil(
              "the older gives way", () -> older.phase() == Phase.CONFLICT, Duration.ofSeconds(60));
          sim.runUntil(
              "the newer is a member",
              () -> Simulation.converged(others(sim, older)),
              Duration.ofSeconds(30));
        });
  }

  @Test
  void idConflictOfProcessesStartedInTheSameMillisecondIsSettled() {
    Seeds.each(
        30,
        seed -> {
          Simulation sim = grown(seed, 6);
          SimNode one = sim.restart(sim.node(4));
          SimNode two = sim.start(one.spec().at(Simulation.address(50)));
          sim.runUntil(
              "one gives way",
              () -> one.phase() == Phase.CONFLICT ^ two.phase() == Phase.CONFLICT,
              Duration.ofSeconds(10));
          SimNode loser = one.phase() == Phase.CONFLICT ? one : two;
          sim.runUntil(
              "the other is a member",
              () -> Simulation.converged(others(sim, loser)),
              Duration.ofSeconds(10));
        });
  }

  @Test
  @DisplayName("the previous process of this node never becomes a member")
  void previousProcessOfThisNodeIsNoMember() {
    Seeds.each(
        10,
        seed -> {
          Simulation sim = grown(seed, 4);
          SimNode former = sim.node(3);
          SimNode again = sim.replace(former, former.spec().at(Simulation.address(50)));
          sim.run(Duration.ofSeconds(20));
          assertThat(again.view().members())
              .filteredOn(member -> member.id().equals(again.id()))
              .containsExactly(again.self());
          assertThat(again.view().departed()).isEmpty();
        });
  }

  @Test
  void processWhoseClockWentBackIsToldWhichGenerationToExceed() {
    Seeds.each(
        10,
        seed -> {
          Simulation sim = grown(seed, 6);
          SimNode former = sim.node(5);
          sim.crash(former);
          sim.run(Duration.ofSeconds(20));
          // The only seed that it will ask does not remember it.
          SimNode forgetful = sim.restart(sim.node(0));
          sim.runUntilConverged(Duration.ofSeconds(10));
          NodeSpec spec =
              former
                  .spec()
                  .withClockOffset(Duration.ofHours(-1))
                  .withSeeds(List.of(new Seed("10.0.0.1", Simulation.PORT)));
          SimNode again = sim.replace(former, spec);
          sim.runUntilConverged(Duration.ofSeconds(20));
          assertThat(again.self().generation()).isGreaterThan(former.self().generation());
          assertThat(forgetful.sees(again)).isTrue();
        });
  }

  @Test
  void newerProcessThatDoesNotAnswerDoesNotTakeTheIdOfThisNode() {
    SingleNodeHarness harness = new SingleNodeHarness();
    Actor b = harness.member("b");
    Member self = harness.swim.membership().self();
    InetSocketAddress elsewhere = Simulation.address(50);
    harness.effects();
    b.says(new Update.Alive(self.id(), self.generation() + 1, 0, elsewhere, "", Protocol.RANGE, 0));
    harness.advanceTime(Duration.ofSeconds(3));
    assertThat(
            harness.sent(
                io.gossip.wire.ProbeMessage.Ping.class, harness.new Actor("self", elsewhere)))
        .isNotEmpty();
    assertThat(harness.swim.phase()).isEqualTo(Phase.JOINED);
    assertThat(harness.swim.membership().self().generation()).isGreaterThan(self.generation() + 1);
  }

  @Test
  @DisplayName("a new generation in the middle of a probe round disturbs nothing")
  void newGenerationInTheMiddleOfARoundDisturbsNothing() {
    SingleNodeHarness harness = new SingleNodeHarness();
    List<Actor> others = harness.members(3);
    long handle = harness.swim.membership().self().identity().handle();
    harness.advanceTime(Duration.ofMillis(500));
    others.get(0).says(new Update.Left(handle, 0));
    assertThat(harness.swim.membership().self().identity().handle()).isNotEqualTo(handle);
    harness.advanceTime(Duration.ofSeconds(10));
    for (Actor other : others) {
      assertThat(other.status()).isEqualTo(ALIVE);
    }
    assertThat(harness.swim.membership().members()).hasSize(4);
  }

  @Test
  @DisplayName("an IPv4 address and its IPv6 form are the same")
  void mappedAddressIsTheSame() throws UnknownHostException {
    SingleNodeHarness harness = new SingleNodeHarness();
    Actor b = harness.member("b");
    byte[] mapped = new byte[16];
    mapped[10] = -1;
    mapped[11] = -1;
    System.arraycopy(b.address.getAddress().getAddress(), 0, mapped, 12, 4);
    InetSocketAddress v6 =
        new InetSocketAddress(InetAddress.getByAddress(mapped), b.address.getPort());
    harness.effects();
    b.says(new Update.Alive(b.id, b.generation, 1, v6, "", Protocol.RANGE, 0));
    assertThat(harness.events()).isEmpty();
    assertThat(b.record().address()).isEqualTo(b.address);
  }
}
