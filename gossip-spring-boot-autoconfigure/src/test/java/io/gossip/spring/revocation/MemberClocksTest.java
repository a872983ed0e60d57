package io.gossip.spring.revocation;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.membership.Member;
import io.gossip.membership.MemberStatus;
import io.gossip.membership.NodeId;
import io.gossip.membership.ProtocolRange;
import io.gossip.revocation.Revocation;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class MemberClocksTest {

  private static final NodeId SELF = new NodeId("a");
  private static final Instant NOON = Instant.parse("2030-01-31T12:00:00Z");

  private long nanos;
  private final MemberClocks clocks =
      new MemberClocks(Clock.fixed(NOON, ZoneOffset.UTC), () -> nanos);

  @Test
  void clockOfAMemberGoesOnFromItsStartUntilItLeaves() {
    List<Member> members = List.of(startedAt("b", NOON.minus(Duration.ofHours(22))));
    clocks.observe(SELF, members);
    nanos += Duration.ofDays(1).toNanos();
    clocks.observe(SELF, members);

    assertThat(clocks.whyEnded(forHours(1)))
        .contains("clock of b shows at least 2030-01-31T14:00:00Z");
    assertThat(clocks.whyEnded(forHours(3))).isNull();
    clocks.observe(SELF, List.of());
    assertThat(clocks.whyEnded(forHours(1))).isNull();
  }

  static Member startedAt(String id, Instant time) {
    return new Member(
        new NodeId(id),
        time.toEpochMilli(),
        0,
        MemberStatus.ALIVE,
        new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
        "",
        new ProtocolRange(1, 1),
        0,
        Map.of());
  }

  private static Revocation forHours(int hours) {
    return Revocation.member("c", NOON.plus(Duration.ofHours(hours)));
  }
}
