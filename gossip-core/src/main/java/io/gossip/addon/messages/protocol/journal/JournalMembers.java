package io.gossip.addon.messages.protocol.journal;

import io.gossip.membership.Member;
import io.gossip.membership.MemberStatus;
import io.gossip.wire.Protocol;

/** Which members exchange messages through journals. */
public final class JournalMembers {

  private JournalMembers() {}

  /** Returns whether a member has journals but no streams, and may still run. */
  public static boolean needsJournal(Member member) {
    return member.status() != MemberStatus.LEFT
        && Protocol.hasBroadcasts(member.protocol())
        && !Protocol.hasMessageStreams(member.protocol());
  }
}
