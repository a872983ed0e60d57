package io.gossip.spring.service;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.membership.Member;
import io.gossip.membership.MemberStatus;
import io.gossip.membership.NodeId;
import io.gossip.membership.ProtocolRange;
import io.gossip.wire.Protocol;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class TableHoldersTest {

  @Test
  void writeAmongOldMembersIsNotHeldByOthers() {
    Member self = member("self", Protocol.RANGE);
    Member old = member("old", Protocol.FIRST);
    assertThat(TableHolders.hasOther(self.id(), List.of(self, old))).isFalse();
    assertThat(TableHolders.hasOther(self.id(), List.of(self, old, member("new", Protocol.RANGE))))
        .isTrue();
  }

  private static Member member(String id, ProtocolRange protocol) {
    return new Member(
        new NodeId(id),
        1,
        0,
        MemberStatus.ALIVE,
        new InetSocketAddress(InetAddress.getLoopbackAddress(), 1),
        "",
        protocol,
        0,
        Map.of());
  }
}
