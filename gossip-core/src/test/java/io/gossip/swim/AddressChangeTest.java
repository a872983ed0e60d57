package io.gossip.swim;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.membership.MemberStatus;
import io.gossip.membership.MembershipEvent;
import io.gossip.membership.Problem;
import io.gossip.sim.Seeds;
import io.gossip.sim.SimNode;
import io.gossip.sim.Simulation;
import io.gossip.swim.view.Peer;
import io.gossip.wire.RepairMessage.DigestEntry;
import io.gossip.wire.RepairMessage.Fetch;
import io.gossip.wire.RepairMessage.Offer;
import io.gossip.wire.Update;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class AddressChangeTest {

  private static final InetSocketAddress ELSEWHERE = Simulation.address(50);
  private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();

  @Test
  void memberThatMovesTellsTheOthersAndStaysTheSame() {
    SingleNodeHarness harness = new SingleNodeHarness();
    SingleNodeHarness.Actor other = harness.member("b");
    long handle = harness.self();
    harness.effects();

    harness.swim.moved(harness.now(), ELSEWHERE);
    harness.react();
    harness.advanceTime(Duration.ofMillis(100));

    assertThat(harness.self()).isEqualTo(handle);
    assertThat(harness.swim.membership().self().address()).isEqualTo(ELSEWHERE);
    assertThat(harness.sent(Update.Alive.class, other))
        .anySatisfy(record -> {
          assertThat(record.address()).isEqualTo(ELSEWHERE);
          assertThat(record.incarnation()).isEqualTo(Peer.MOVE);
        });
  }

  @Test
  void memberThatHasNotMovedSendsNothing() {
    SingleNodeHarness harness = new SingleNodeHarness();
    harness.effects();

    harness.swim.moved(harness.now(), harness.address);
    harness.react();

    assertThat(harness.effects()).isEmpty();
    assertThat(harness.swim.membership().self().incarnation()).isZero();
  }

  @Test
  void membersThatSwapAddressesAreBothFoundAtTheirNewOnes() {
    SingleNodeHarness harness = new SingleNodeHarness();
    SingleNodeHarness.Actor b = harness.member("b");
    SingleNodeHarness.Actor c = harness.member("c");
    harness.effects();

    b.saysFrom(c.address, recordAt(b, c.address));
    c.saysFrom(b.address, recordAt(c, b.address));

    assertThat(b.record().address()).isEqualTo(c.address);
    assertThat(c.record().address()).isEqualTo(b.address);
    assertThat(harness.events()).hasSize(2).allMatch(MembershipEvent.Updated.class::isInstance);
    assertThat(b.status()).isEqualTo(MemberStatus.ALIVE);
  }

  @Test
  void allFindAMemberThatMovesAndNoneDeclaresItDead() {
    Seeds.each(
        10,
        seed -> {
          Simulation sim = new Simulation(seed).assembled(8);
          SimNode mover = sim.node(3);
          InetSocketAddress former = mover.address();
          sim.faults().changeAddress(mover, ELSEWHERE);
          sim.runUntil(
              "all know the new address",
              () ->
                  sim.running().stream()
                      .allMatch(node ->
                          node.view().find(mover.id()).orElseThrow().address().equals(ELSEWHERE)),
              Duration.ofSeconds(10));
          sim.run(Duration.ofSeconds(60));
          assertThat(Simulation.converged(sim.running())).isTrue();
          for (SimNode other : sim.running()) {
            assertThat(other.events(MembershipEvent.Failed.class, mover)).isEmpty();
            assertThat(other.view().members()).noneMatch(m -> m.address().equals(former));
          }
          sim.crash(mover);
          sim.runUntil(
              "its crash is noticed at once, like that of any other member",
              () -> sim.running().stream().allMatch(n -> n.view().find(mover.id()).isEmpty()),
              Duration.ofSeconds(1));
        });
  }

  @Test
  void nodeThatMovedRefutesItsDeathWithItsNewAddress() {
    SingleNodeHarness harness = new SingleNodeHarness();
    SingleNodeHarness.Actor b = harness.member("b");
    harness.swim.moved(harness.now(), ELSEWHERE);
    harness.advanceTime(Duration.ofSeconds(30));
    harness.effects();

    b.disagrees = true;
    b.says(new Update.Dead(harness.self(), 0, List.of()));
    harness.advanceTime(Duration.ofSeconds(1));

    assertThat(harness.sent(Update.Alive.class, b))
        .anySatisfy(record -> assertThat(record.address()).isEqualTo(ELSEWHERE));
  }

  @Test
  void nodeDeclaredDeadAgainAndAgainKnowsThatItIsUnreachable() {
    SingleNodeHarness harness = new SingleNodeHarness();
    SingleNodeHarness.Actor b = harness.member("b");

    for (int i = 0; i < 10; i++) {
      assertThat(harness.swim.problems(harness.now()))
          .filteredOn(problem -> problem.kind() == Problem.Kind.ADDRESS_UNREACHABLE)
          .hasSize(i > 5 ? 1 : 0);
      b.says(new Update.Dead(harness.self(), i, List.of()));
      harness.advanceTime(Duration.ofSeconds(1));
    }
    harness.advanceTime(Duration.ofSeconds(15)); // a problem is shown for 10 s after its end

    assertThat(harness.swim.problems(harness.now()))
        .noneMatch(problem -> problem.kind() == Problem.Kind.ADDRESS_UNREACHABLE);
  }

  @Test
  void loopbackAddressOfAnotherMachineIsNotTaken() {
    SingleNodeHarness harness = new SingleNodeHarness();
    SingleNodeHarness.Actor b = harness.member("b");
    SingleNodeHarness.Actor c = harness.new Actor("c", new InetSocketAddress(LOOPBACK, 7946));

    b.says(c.alive());

    assertThat(c.status()).isNull();
  }

  @Test
  void loopbackAddressIsTakenOnTheSameMachineUntilAMemberIsElsewhere() {
    SingleNodeHarness harness = new SingleNodeHarness();
    SingleNodeHarness.Actor c = harness.new Actor("c", new InetSocketAddress(LOOPBACK, 7947));
    c.says(c.alive());
    assertThat(c.status()).isEqualTo(MemberStatus.ALIVE);

    SingleNodeHarness.Actor b = harness.member("b");
    SingleNodeHarness.Actor d = harness.new Actor("d", new InetSocketAddress(LOOPBACK, 7948));
    harness.effects();
    d.says(d.alive());
    harness.advanceTime(Duration.ofSeconds(5));

    assertThat(d.status()).isNull();
    assertThat(harness.sent(Update.Alive.class, b))
        .noneMatch(record -> record.address().getAddress().isLoopbackAddress());
  }

  @Test
  void deadMemberIsAliveAgainOnceItAnswers() {
    SingleNodeHarness harness = new SingleNodeHarness();
    SingleNodeHarness.Actor b = dead(harness);
    b.answers = true;

    b.incarnation++;
    b.says(b.alive());
    harness.advanceTime(Duration.ofMillis(1));

    assertThat(b.status()).isEqualTo(MemberStatus.ALIVE);
  }

  @Test
  void deadMemberThatDoesNotAnswerAtItsAnnouncedAddressStaysDead() {
    SingleNodeHarness harness = new SingleNodeHarness();
    SingleNodeHarness.Actor b = dead(harness);

    for (int i = 0; i < 10; i++) { // it moved without noticing, and learns that it is dead
      b.incarnation++;
      b.saysFrom(ELSEWHERE, b.alive());
      b.saysFrom(ELSEWHERE, b.refuted(b.incarnation));
      b.says(b.alive()); // it can send from there, but is not reached
      harness.advanceTime(Duration.ofSeconds(1));
    }

    assertThat(b.status()).isEqualTo(MemberStatus.DEAD);
    assertThat(harness.events()).isEmpty();
  }

  @Test
  void deadMemberThatMovedIsProbedAtItsNewAddress() {
    SingleNodeHarness harness = new SingleNodeHarness();
    SingleNodeHarness.Actor b = dead(harness);
    SingleNodeHarness.Actor there = harness.stranger("b");
    there.incarnation = b.incarnation + 1;

    there.says(there.alive());
    harness.advanceTime(Duration.ofMillis(1));

    assertThat(b.status()).isEqualTo(MemberStatus.ALIVE);
    assertThat(b.record().address()).isEqualTo(there.address);
  }

  @Test
  void incarnationOfAMoveIsNotTakenOverWithoutTheRecord() {
    SingleNodeHarness harness = new SingleNodeHarness();
    SingleNodeHarness.Actor b = harness.member("b");
    SingleNodeHarness.Actor c = harness.member("c");
    harness.effects();
    int moved = b.incarnation + Peer.MOVE;

    c.says(new Update.Refuted(b.handle(), moved));
    c.disagrees = true;
    c.says(new Offer(List.of(new DigestEntry(b.handle(), moved, 0))));

    assertThat(b.record().incarnation()).isEqualTo(b.incarnation);
    assertThat(harness.sent(Fetch.class, c))
        .anySatisfy(
            fetch -> assertThat(fetch.entries()).anyMatch(entry -> entry.handle() == b.handle()));
  }

  @Test
  void refutationFromAnotherMemberNeedsNoFurtherProbe() {
    SingleNodeHarness harness = new SingleNodeHarness();
    SingleNodeHarness.Actor b = dead(harness);
    SingleNodeHarness.Actor other = harness.member("d");
    harness.effects();

    b.incarnation++;
    other.says(b.refuted(b.incarnation));

    assertThat(b.status()).isEqualTo(MemberStatus.ALIVE);
  }

  /** Adds a member that stops answering and is declared dead. */
  private static SingleNodeHarness.Actor dead(SingleNodeHarness harness) {
    SingleNodeHarness.Actor b = harness.member("b");
    SingleNodeHarness.Actor c = harness.member("c");
    b.answers = false;
    harness.advanceTime(Duration.ofSeconds(2));
    c.says(new Update.Dead(b.handle(), b.incarnation, List.of()));
    assertThat(b.status()).isEqualTo(MemberStatus.DEAD);
    harness.effects();
    return b;
  }

  private static Update.Alive recordAt(SingleNodeHarness.Actor of, InetSocketAddress address) {
    return new Update.Alive(
        of.id, of.generation, of.incarnation + 1, address, "", of.record().protocol(), 0);
  }
}
