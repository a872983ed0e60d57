package io.gossip.swim;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.membership.Evidence;
import io.gossip.sim.Effect;
import io.gossip.sim.SimNode;
import io.gossip.sim.SimSigner;
import io.gossip.sim.Simulation;
import io.gossip.swim.SingleNodeHarness.Actor;
import io.gossip.swim.SwimStats.Counter;
import io.gossip.swim.SwimStats.Drop;
import io.gossip.wire.ProbeMessage.Ping;
import io.gossip.wire.RepairMessage.Digest;
import io.gossip.wire.RepairMessage.DigestEntry;
import io.gossip.wire.RepairMessage.Fetch;
import io.gossip.wire.Update;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests the bandwidth cap of a node, and which messages wait when it is reached. */
class BandwidthTest {
  private static final int MOST_PER_SECOND = 50_000;

  /** Finds the most bytes sent in one second, from samples every 50 ms. */
  private static final class Meter {
    private final Deque<Long> samples = new ArrayDeque<>();
    long most;

    void sample(SimNode node) {
      samples.addLast(node.stats().count(Counter.DATAGRAM_BYTES_SENT));
      if (samples.size() > 21) {
        samples.removeFirst();
      }
      most = Math.max(most, samples.getLast() - samples.getFirst());
    }
  }

  @Test
  void noSecondExceedsTheCapWhileMuchStateIsWritten() {
    Simulation sim = new Simulation(1).nodes(24);
    sim.runUntilConverged(Duration.ofSeconds(20));
    List<Meter> meters = sim.nodes().stream().map(node -> new Meter()).toList();
    for (int step = 0; step < 200; step++) {
      for (SimNode node : sim.nodes()) {
        if (step % 4 == 0) {
          node.put("key" + step % 3, "x".repeat(900) + step);
        }
        meters.get(sim.nodes().indexOf(node)).sample(node);
      }
      sim.run(Duration.ofMillis(50));
    }
    assertThat(meters).allSatisfy(meter -> assertThat(meter.most).isLessThan(MOST_PER_SECOND));
    // The cap was reached, so some rounds had to wait.
    assertThat(sim.nodes())
        .anySatisfy(node -> assertThat(node.stats().count(Counter.ROUNDS_CAPPED)).isPositive());
    sim.runUntilConverged(Duration.ofSeconds(30));
  }

  @Test
  void noSecondExceedsTheCapWhenALargeStateIsSentToAll() {
    Simulation sim = new Simulation(1).assembled(130);
    SimNode node = sim.node(3);
    Meter meter = new Meter();
    meter.sample(node);
    node.put("key", "x".repeat(1_000));
    node.spread();
    for (int step = 0; step < 100; step++) {
      meter.sample(node);
      sim.run(Duration.ofMillis(50));
    }
    assertThat(meter.most).isLessThan(MOST_PER_SECOND);
    assertThat(node.spreadConfirmed()).isEqualTo(129);
  }

  @Test
  void bytesAddedByEncryptionAreCounted() {
    Simulation plain = new Simulation(1).nodes(2).run(Duration.ofSeconds(20));
    Simulation encrypted =
        new Simulation(1)
            .config(c -> c.maxPacketSize(1_448).datagramOverhead(48).frameOverhead(42))
            .nodes(2)
            .run(Duration.ofSeconds(20));
    for (int i = 0; i < 2; i++) {
      SwimStats without = plain.node(i).stats();
      SwimStats with = encrypted.node(i).stats();
      assertThat(with.count(Counter.DATAGRAM_BYTES_SENT))
          .isEqualTo(
              without.count(Counter.DATAGRAM_BYTES_SENT)
                  + 48 * without.count(Counter.DATAGRAMS_SENT));
      assertThat(with.count(Counter.DATAGRAM_BYTES_RECEIVED))
          .isEqualTo(
              without.count(Counter.DATAGRAM_BYTES_RECEIVED)
                  + 48 * without.count(Counter.DATAGRAMS_RECEIVED));
      assertThat(with.count(Counter.FRAME_BYTES_SENT))
          .isEqualTo(
              without.count(Counter.FRAME_BYTES_SENT)
                  + (42 - 4) * without.count(Counter.FRAMES_SENT));
    }
  }

  @Test
  void capIncludesTheBytesAddedByEncryption() {
    Simulation sim = new Simulation(1).config(c -> c.datagramOverhead(48)).nodes(24);
    sim.runUntilConverged(Duration.ofSeconds(20));
    List<Meter> meters = sim.nodes().stream().map(node -> new Meter()).toList();
    for (int step = 0; step < 200; step++) {
      for (SimNode node : sim.nodes()) {
        node.put("key" + step % 3, "x" + step); // encryption adds most to small datagrams
        meters.get(sim.nodes().indexOf(node)).sample(node);
      }
      sim.run(Duration.ofMillis(50));
    }
    assertThat(meters).allSatisfy(meter -> assertThat(meter.most).isLessThan(MOST_PER_SECOND));
  }

  @Test
  void muchStateDoesNotDelayNewsOfMembers() {
    Simulation sim = new Simulation(1).nodes(24);
    sim.runUntilConverged(Duration.ofSeconds(20));
    for (int step = 0; step < 100; step++) {
      for (SimNode node : sim.nodes()) {
        node.put("key" + step % 3, "x".repeat(900) + step);
      }
      sim.run(Duration.ofMillis(100));
    }
    SimNode crashed = sim.node(20);
    sim.crash(crashed);
    Duration known = Duration.ZERO;
    while (sim.running().stream().anyMatch(node -> node.sees(crashed))) {
      for (SimNode node : sim.running()) {
        node.put("key", "x".repeat(900) + known);
      }
      sim.run(Duration.ofMillis(100));
      known = known.plusMillis(100);
    }
    assertThat(known).isLessThan(Duration.ofSeconds(5));
  }

  @Test
  void repairsWaitOnceTheCapIsReached() {
    SingleNodeHarness harness =
        new SingleNodeHarness(SwimConfig.lan().toBuilder().bandwidth(10_000).build());
    Actor asker = harness.members(20).get(0);
    harness.advanceTime(Duration.ofSeconds(5));
    long before = harness.swim.stats().count(Counter.DATAGRAM_BYTES_SENT);
    for (int i = 0; i < 100; i++) {
      asker.says(new Digest(0, -1, List.of())); // it knows no member
    }
    long sent = harness.swim.stats().count(Counter.DATAGRAM_BYTES_SENT) - before;
    assertThat(sent).isBetween(500L, 10_000L / 5 + 1_400);
  }

  @Test
  void requestedRecordsAreSentOnceTheCapAllowsIt() {
    SingleNodeHarness harness =
        new SingleNodeHarness(SwimConfig.lan().toBuilder().bandwidth(6_000).build());
    List<Actor> members = harness.members(12);
    harness.advanceTime(Duration.ofSeconds(5));
    reachTheCap(harness, members.get(0));
    Fetch fetch = new Fetch(List.of(new DigestEntry(members.get(11).handle(), 0, -1)));
    members.subList(0, 9).forEach(asker -> asker.says(fetch));
    assertThat(harness.effects()).isEmpty();
    assertThat(harness.swim.stats().dropped(Drop.LIMIT)).isOne();

    harness.advanceTime(Duration.ofSeconds(2));
    List<Effect> later = harness.effects();
    assertThat(members.subList(0, 8))
        .allSatisfy(asker ->
            assertThat(SingleNodeHarness.messages(later, Update.Alive.class, asker.address))
                .extracting(Update.Alive::id)
                .contains(members.get(11).id));
  }

  private static void reachTheCap(SingleNodeHarness harness, Actor member) {
    for (int i = 0; i < 30; i++) { // each answer uses bandwidth of this node
      member.says(new Ping(i, member.handle() + 1));
    }
    harness.effects();
  }

  @Test
  void leaveIsToldWhereTheCapLeavesNoRoomForAWholePacket() {
    SingleNodeHarness harness =
        new SingleNodeHarness(SwimConfig.lan().toBuilder().bandwidth(6_000).build());
    List<Actor> members = harness.members(4);
    harness.advanceTime(Duration.ofSeconds(5));
    assertLeaveIsTold(harness, members.get(0), members.get(1));
  }

  @Test
  void signedLeaveIsToldAboveTheCapToo() {
    SingleNodeHarness harness =
        new SingleNodeHarness(
            SwimConfig.lan().toBuilder().bandwidth(6_000).build(), List.of(), SimSigner.of("self"));
    Actor leaver = harness.member("leaver", SimSigner.of("leaver"));
    Actor other = harness.member("other", SimSigner.of("other"));
    harness.advanceTime(Duration.ofSeconds(5));
    reachTheCap(harness, other);
    assertLeaveIsTold(harness, leaver, other);
  }

  @Test
  void leaveIsToldAtOnceAboveTheCap() {
    SingleNodeHarness harness =
        new SingleNodeHarness(SwimConfig.lan().toBuilder().bandwidth(6_000).build());
    List<Actor> members = harness.members(4);
    harness.advanceTime(Duration.ofSeconds(5));
    reachTheCap(harness, members.get(1));
    Actor leaver = members.get(0);
    leaver.says(leaver.left(), new Ping(1, harness.self()));
    members.forEach(member -> member.disagrees = true);
    harness.effects();
    harness.advanceTime(Duration.ofMillis(200));
    List<Effect> effects = harness.effects();
    assertThat(members.subList(1, 4))
        .allSatisfy(member ->
            assertThat(SingleNodeHarness.messages(effects, Update.Left.class, member.address))
                .isNotEmpty());
  }

  private static void assertLeaveIsTold(SingleNodeHarness harness, Actor leaver, Actor other) {
    leaver.says(leaver.left(), new Ping(1, harness.self()));
    harness.effects();
    other.disagrees = true;
    other.says(new Ping(2, harness.self()));
    assertThat(harness.sent(Update.Left.class, other)).hasSize(1);
  }

  @Test
  void probesGoOnAboveTheCapButCarryNoSuspicions() {
    SingleNodeHarness harness =
        new SingleNodeHarness(SwimConfig.lan().toBuilder().bandwidth(6_000).build());
    List<Actor> members = harness.members(4);
    Actor accuser = members.get(0);
    Actor subject = members.get(1);
    subject.answers = false;
    for (int i = 0; i < 100; i++) { // each answer uses bandwidth of this node
      accuser.says(new Ping(i, accuser.handle() + 1));
    }
    harness.effects();
    accuser.says(
        new Update.Suspect(
            subject.handle(), 1, List.of(new Update.Charge(accuser.handle(), Evidence.SILENT))));
    harness.swim.reportFailure(harness.now(), members.get(2).id);
    harness.react();
    List<Update.Suspect> withProbe =
        SingleNodeHarness.messages(harness.effects(), Update.Suspect.class, members.get(2).address);
    assertThat(withProbe).isEmpty();
    assertThat(harness.swim.report(harness.now()).rumors()).isPositive();
    harness.advanceTime(Duration.ofMillis(1_900));
    List<Effect> later = harness.effects();
    assertThat(members)
        .anySatisfy(member ->
            assertThat(SingleNodeHarness.messages(later, Update.Suspect.class, member.address))
                .isNotEmpty());
  }
}
