package io.gossip.addon.messages.protocol.journal;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.sim.SimNode;
import io.gossip.sim.Simulation;
import io.gossip.swim.Clusters;
import io.gossip.swim.Signer;
import io.gossip.swim.SwimStats;
import io.gossip.wire.Header;
import io.gossip.wire.JournalEntry;
import io.gossip.wire.Limits;
import io.gossip.wire.Message;
import io.gossip.wire.PacketWriter;
import io.gossip.wire.Payload;
import io.gossip.wire.SignedBytes;
import java.time.Duration;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/**
 * One member speaks in the name of another. The simulator fails if an invented message is
 * delivered.
 */
class ForgedMessagesTest {

  private static final long CLUSTER = Header.clusterHash("default");

  private static long handle(SimNode node) {
    return node.self().identity().handle();
  }

  private static void send(Simulation sim, SimNode from, SimNode to, JournalEntry entry) {
    PacketWriter writer = new PacketWriter(Limits.MIN_DATAGRAM_BYTES);
    writer.begin(new Header(1, 0, CLUSTER, handle(from), 0, 0), Limits.MIN_DATAGRAM_BYTES);
    writer.add(entry);
    writer.add(new Message.Range(1, 0, -1, 0, 0));
    sim.faults().inject(from.address(), to, writer.finish());
  }

  private static JournalEntry markerFarAhead(SimNode victim) {
    return new JournalEntry(
        handle(victim), Limits.MAX_STATE_VERSION, Limits.MAX_AGE_MILLIS, "", Payload.EMPTY, null);
  }

  private static void assertIsStillHeard(Simulation sim, SimNode victim) {
    victim.messages().publish(20);
    sim.run(Duration.ofMillis(100));
    assertThat(sim.nodes()).allSatisfy(node -> assertThat(node.messages().arrivals()).hasSize(1));
  }

  @Test
  void whereMembersSignNoneCanPublishForAnotherOrSilenceIt() {
    Simulation sim = new Simulation(1).signing().nodes(5).run(Duration.ofSeconds(5));
    SimNode insider = sim.node(0);
    SimNode victim = sim.node(1);
    JournalEntry invented = new JournalEntry(handle(victim), 1, 0, "m", Payload.EMPTY, null);
    Signer key = Objects.requireNonNull(insider.signer());
    send(sim, insider, sim.node(2), invented);
    send(
        sim,
        insider,
        sim.node(2),
        invented.withSignature(key.sign(SignedBytes.entry(CLUSTER, invented))));
    send(sim, insider, sim.node(2), markerFarAhead(victim));
    sim.run(Duration.ofSeconds(5));
    assertThat(sim.nodes())
        .extracting(node -> node.stats().dropped(SwimStats.Drop.FORGED))
        .containsExactly(0L, 0L, 2L, 0L, 0L);
    assertIsStillHeard(sim, victim);
  }

  @Test
  void withoutSignaturesASilencedMemberBeginsANewJournal() {
    Simulation sim = Clusters.grown(1, 5);
    send(sim, sim.node(0), sim.node(2), markerFarAhead(sim.node(1)));
    sim.run(Duration.ofSeconds(10));
    assertIsStillHeard(sim, sim.node(1));
  }
}
