package io.gossip.swim.detect;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.membership.Member;
import io.gossip.membership.MemberStatus;
import io.gossip.membership.NodeId;
import io.gossip.swim.SwimConfig;
import io.gossip.swim.view.Peer;
import io.gossip.wire.Protocol;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests for how long a node believes every refusal after a kill of many members. */
class MassCrashTest {
  private static final long SECOND = 1_000_000_000L;

  private final MassCrash massCrash = new MassCrash(SwimConfig.lan());

  private static Peer peer(int number) {
    Member member =
        new Member(
            new NodeId("n" + number),
            1,
            0,
            MemberStatus.ALIVE,
            new InetSocketAddress(InetAddress.getLoopbackAddress(), 7000 + number),
            "",
            Protocol.RANGE,
            0,
            Map.of());
    return new Peer(member, number, 0);
  }

  @BeforeEach
  void killThreeWatchedMembers() {
    for (int i = 1; i <= 3; i++) {
      Peer victim = peer(i);
      victim.closedLink(0);
      massCrash.refused(0, victim);
    }
  }

  @Test
  void aRefusalAloneDoesNotProlongIt() {
    massCrash.refused(4 * SECOND, peer(4));

    assertThat(massCrash.isOn(4 * SECOND)).isTrue();
    assertThat(massCrash.isOn(5 * SECOND)).isFalse();
  }

  @Test
  void aFurtherCrashProlongsIt() {
    massCrash.crashFound(4 * SECOND);

    assertThat(massCrash.isOn(8 * SECOND)).isTrue();
    assertThat(massCrash.isOn(9 * SECOND)).isFalse();
  }

  @Test
  void oneCrashAfterItsEndDoesNotBeginItAgain() {
    massCrash.crashFound(6 * SECOND);

    assertThat(massCrash.isOn(6 * SECOND)).isFalse();
  }
}
