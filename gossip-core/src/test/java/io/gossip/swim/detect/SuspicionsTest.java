package io.gossip.swim.detect;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.membership.Evidence;
import io.gossip.membership.Member;
import io.gossip.membership.MemberStatus;
import io.gossip.membership.NodeId;
import io.gossip.membership.ProtocolRange;
import io.gossip.sim.RecordingOutput;
import io.gossip.swim.SwimConfig;
import io.gossip.swim.view.CompactTrailEntry;
import io.gossip.swim.view.Peer;
import io.gossip.swim.view.Suspicion;
import io.gossip.wire.Protocol;
import io.gossip.wire.Update;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class SuspicionsTest {

  private static final long SECOND = 1_000_000_000L;
  private static final ProtocolRange PROTOCOL = Protocol.RANGE;

  private static InetSocketAddress address(int port) {
    return new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
  }

  private static BareDetector node() {
    Member self =
        new Member(
            new NodeId("self"), 1, 0, MemberStatus.ALIVE, address(1), "", PROTOCOL, 0, Map.of());
    return new BareDetector(self, SwimConfig.lan(), new RecordingOutput("default"));
  }

  private static long deadline(Peer member) {
    Suspicion running = member.suspicion();
    assertThat(running).isNotNull();
    return running.deadline();
  }

  @Test
  void suspicionShortenedByTheEndOfAnIsolationIsDueEarlier() {
    BareDetector node = node();
    List<Peer> members = new ArrayList<>();
    for (String name : List.of("b", "c", "d", "e", "f")) {
      Update.Alive record =
          new Update.Alive(new NodeId(name), 1, 0, address(2 + members.size()), "", PROTOCOL, 0);
      Peer member = node.detector.records.apply(0, record, true);
      assertThat(member).isNotNull();
      members.add(member);
    }
    Peer subject = members.get(0);
    node.detector.suspicions.accused(SECOND, subject, Evidence.UNANSWERED);
    assertThat(deadline(subject)).isEqualTo(13 * SECOND);
    node.detector.suspicions.isolationEnded(4 * SECOND);
    assertThat(deadline(subject)).isEqualTo(6 * SECOND);
    assertThat(node.kernel.timers.next()).isEqualTo(6 * SECOND);
  }

  @Test
  void oldAccusationByThisNodeDoesNotCountWhenOthersRepeatIt() {
    BareDetector node = node();
    Peer member = null;
    for (int i = 0; i < 6; i++) {
      NodeId id = new NodeId("m" + i);
      member =
          node.detector.records.apply(
              0, new Update.Alive(id, 1, 0, address(2 + i), "", PROTOCOL, 0), true);
    }
    assertThat(member).isNotNull();
    long self = node.kernel.list.self().handle;
    long other = node.kernel.list.active(1).handle;
    node.detector.suspicions.accused(SECOND, member, Evidence.REFUSED);
    node.detector.suspicions.heardDirectly(2 * SECOND, member, CompactTrailEntry.Note.HEARD);

    List<Update.Charge> repeated =
        List.of(
            new Update.Charge(self, Evidence.REFUSED, null),
            new Update.Charge(other, Evidence.REFUSED, null));
    node.detector.reconciler.apply(
        9 * SECOND, new Update.Suspect(member.handle, 0, repeated), true);

    assertThat(member.status()).isEqualTo(MemberStatus.SUSPECT);
  }

  @Test
  void finalProbeOfOneSuspicionDoesNotDecideTheNext() {
    BareDetector node = node();
    Update.Alive record = new Update.Alive(new NodeId("b"), 1, 0, address(2), "", PROTOCOL, 0);
    Peer member = node.detector.records.apply(0, record, true);
    assertThat(member).isNotNull();
    node.detector.suspicions.accused(SECOND, member, Evidence.SILENT);
    long due = deadline(member);
    Member refuted = member.member.with(MemberStatus.ALIVE, 1);
    node.detector.suspicions.alive(due, member, refuted);
    node.detector.suspicions.accused(due + 1, member, Evidence.SILENT);
    node.detector.suspicions.finalProbeFailed(due + 2, member, false);
    assertThat(member.status()).isEqualTo(MemberStatus.SUSPECT);
    node.detector.suspicions.finalProbeFailed(deadline(member), member, false);
    assertThat(member.status()).isEqualTo(MemberStatus.DEAD);
  }
}
