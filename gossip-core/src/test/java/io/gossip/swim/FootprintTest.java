package io.gossip.swim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.membership.Identity;
import io.gossip.membership.Member;
import io.gossip.membership.MemberStatus;
import io.gossip.membership.Membership;
import io.gossip.membership.NodeId;
import io.gossip.membership.ProtocolRange;
import io.gossip.sim.RecordingOutput;
import io.gossip.sim.Simulation;
import io.gossip.swim.detect.BareDetector;
import io.gossip.swim.view.Peer;
import io.gossip.wire.Protocol;
import io.gossip.wire.Update;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.openjdk.jol.info.GraphLayout;

@Tag("slow")
class FootprintTest {
  private static final int MEMBERS = 10_000;
  private static final ProtocolRange PROTOCOL = Protocol.RANGE;

  static {
    System.setProperty("jol.magicFieldOffset", "true"); // the only way to look into records
  }

  @Test
  void tenThousandMembersThatWereAllHeardTakeLessThanFourMebibytes() {
    BareDetector node = node();
    for (int i = 1; i < MEMBERS; i++) {
      Update.Alive news = alive(i);
      node.detector.records.apply(0, news, false);
      Peer peer = node.kernel.list.find(news.id());
      assertTrue(peer != null);
      peer.heard(0, 1, 0);
    }
    Membership view = node.kernel.list.snapshot();
    assertEquals(MEMBERS, view.members().size());

    long bytes =
        GraphLayout.parseInstance(node.kernel.list).totalSize()
            + GraphLayout.parseInstance(node.probeOrder()).totalSize();

    assertTrue(bytes < 4 << 20, () -> bytes + " bytes");
  }

  @Test
  void aViewAfterOneChangeSharesNearlyAllWithTheOneBefore() {
    BareDetector node = node();
    for (int i = 1; i < MEMBERS; i++) {
      node.detector.records.apply(0, alive(i), false);
    }
    Membership before = node.kernel.list.snapshot();
    node.detector.records.apply(0, alive(MEMBERS), false);
    Membership after = node.kernel.list.snapshot();

    long one = GraphLayout.parseInstance(before).totalSize();
    long both = GraphLayout.parseInstance(before, after).totalSize();

    assertTrue(both - one < 4_096, () -> both - one + " bytes");
  }

  @Test
  void fullTrailsOfAHundredMembersTakeLessThan48Kibibytes() {
    BareDetector node = node();
    List<Peer> accused = new ArrayList<>();
    for (int i = 1; i <= 100; i++) {
      Peer peer = node.detector.records.apply(0, alive(i), false);
      assertTrue(peer != null);
      accused.add(peer);
    }
    for (Peer peer : accused) {
      for (int entry = 0; entry < 20; entry++) {
        node.kernel.trails.linkLost(entry, peer, entry);
      }
    }
    List<Object> trails = new ArrayList<>();
    accused.forEach(peer -> trails.add(peer.trail()));
    String shared = node.kernel.list.self().member.id().value();

    long bytes =
        GraphLayout.parseInstance(trails.toArray())
            .subtract(GraphLayout.parseInstance(shared))
            .totalSize();

    assertTrue(bytes < 48 << 10, () -> bytes + " bytes");
  }

  private static BareDetector node() {
    Update.Alive own = alive(0);
    Member self =
        new Member(
            own.id(),
            own.generation(),
            0,
            MemberStatus.ALIVE,
            own.address(),
            own.zone(),
            PROTOCOL,
            0,
            Map.of());
    BareDetector node = new BareDetector(self, SwimConfig.lan(), new RecordingOutput("default"));
    node.detector.self.start(0);
    return node;
  }

  /** A record that shares no object with another one, as if read from a packet. */
  private static Update.Alive alive(int index) {
    Identity identity = new Identity(new NodeId("orders-" + (1_000_000 + index)), 1L << 40);
    return new Update.Alive(
        identity.id(),
        identity.generation(),
        0,
        Simulation.address(index),
        "eu-west-1" + (char) ('a' + index % 3),
        Protocol.RANGE,
        0);
  }
}
