package io.gossip.swim.detect;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.membership.Evidence;
import io.gossip.membership.Member;
import io.gossip.membership.MemberStatus;
import io.gossip.membership.NodeId;
import io.gossip.sim.RecordingOutput;
import io.gossip.swim.SwimConfig;
import io.gossip.swim.view.Peer;
import io.gossip.wire.ProbeMessage.Ping;
import io.gossip.wire.ProbeMessage.PingReq;
import io.gossip.wire.Protocol;
import io.gossip.wire.Update;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests a node that hears other members, while what it sends does not arrive. */
class LostAccusationTest {
  private static final long SECOND = 1_000_000_000L;

  private final RecordingOutput output = new RecordingOutput("default");
  private final BareDetector node =
      new BareDetector(
          new Member(
              new NodeId("self"),
              1,
              0,
              MemberStatus.ALIVE,
              address(1),
              "",
              Protocol.RANGE,
              0,
              Map.of()),
          SwimConfig.lan().toBuilder().streamPing(false).build(),
          output);
  private final List<Peer> members = IntStream.range(2, 10).mapToObj(this::add).toList();
  private final Peer suspect = members.get(0);
  private long now;

  @Test
  void aSuspectIsPingedAgainLongBeforeItsTimeIsOver() {
    node.detector.prober.verify(now, suspect);
    runUntil(2 * SECOND);
    assertThat(suspect.status()).isEqualTo(MemberStatus.SUSPECT);
    output.take();

    runUntil(7 * SECOND);

    assertThat(output.takeMessages(Ping.class, suspect.address())).hasSize(1);
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1})
  void aNodeInPoorHealthThatReachesNoRelayKeepsAskingForTwoMinutes(int confirmations) {
    accuseInPoorHealth(confirmations);

    runUntil(119 * SECOND);
    assertThat(suspect.status()).isEqualTo(MemberStatus.SUSPECT);

    runUntil(130 * SECOND);
    assertThat(suspect.status()).isEqualTo(MemberStatus.DEAD);
  }

  @Test
  void twoConfirmationsAreEnoughWithoutARelay() {
    accuseInPoorHealth(2);

    runUntil(5 * SECOND);

    assertThat(suspect.status()).isEqualTo(MemberStatus.DEAD);
  }

  @Test
  void oneConfirmationIsEnoughIfARelayGetsNoAnswerEither() {
    accuseInPoorHealth(1);
    runUntil(9 * SECOND);
    Peer relay = members.get(3);
    for (PingReq asked : output.takeMessages(PingReq.class, relay.address())) {
      node.detector.prober.nacked(now, asked.nonce(), relay);
    }

    runUntil(11 * SECOND);

    assertThat(suspect.status()).isEqualTo(MemberStatus.DEAD);
  }

  private void accuseInPoorHealth(int confirmations) {
    node.kernel.health.add(Integer.MAX_VALUE);
    node.detector.suspicions.accused(now, suspect, Evidence.SILENT);
    for (Peer accuser : members.subList(1, 1 + confirmations)) {
      Update.Charge charge = new Update.Charge(accuser.handle, Evidence.SILENT, null);
      node.detector.reconciler.apply(
          now, new Update.Suspect(suspect.handle, 0, List.of(charge)), true);
    }
  }

  private void runUntil(long end) {
    while (node.kernel.timers.next() <= end) {
      now = node.kernel.timers.next();
      node.kernel.isolation.heard(now);
      Objects.requireNonNull(node.kernel.timers.poll(now)).action.run(now);
    }
    now = end;
  }

  private Peer add(int port) {
    Update.Alive record =
        new Update.Alive(new NodeId("m" + port), 1, 0, address(port), "", Protocol.RANGE, 0);
    return Objects.requireNonNull(node.detector.records.apply(0, record, false));
  }

  private static InetSocketAddress address(int port) {
    return new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
  }
}
