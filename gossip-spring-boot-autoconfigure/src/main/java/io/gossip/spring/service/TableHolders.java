package io.gossip.spring.service;

import io.gossip.membership.Member;
import io.gossip.membership.NodeId;
import io.gossip.wire.Protocol;
import java.util.Collection;

/** The members that keep a copy of what the cluster stores. */
public final class TableHolders {

  private TableHolders() {}

  /**
   * Members of the first protocol version hold no settings or revocations, and a write does not
   * wait for them.
   */
  public static boolean hasOther(NodeId self, Collection<Member> members) {
    return members.stream()
        .anyMatch(each -> !each.id().equals(self) && Protocol.hasBroadcasts(each.protocol()));
  }
}
