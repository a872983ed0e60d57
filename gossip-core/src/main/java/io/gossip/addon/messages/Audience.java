package io.gossip.addon.messages;

import io.gossip.addon.messages.protocol.journal.JournalMembers;
import io.gossip.addon.messages.protocol.stream.StreamMember;
import io.gossip.membership.Member;
import io.gossip.membership.Membership;
import io.gossip.wire.Protocol;

/**
 * Who gets the messages of this node, in one view.
 *
 * @param overStreams the other active members that listen and have streams
 * @param overJournal those that have only journals, all of which listen
 * @param without the active members whose version has no messages
 * @param hasDeadWithJournal whether a member with only journals was declared dead, and may return
 */
record Audience(
    long version, int overStreams, int overJournal, int without, boolean hasDeadWithJournal) {

  boolean isEmpty() {
    return overStreams + overJournal == 0;
  }

  static Audience of(Membership view) {
    int overStreams = 0;
    int overJournal = 0;
    int without = 0;
    for (Member member : view.members()) {
      overStreams += StreamMember.listens(member) && !member.id().equals(view.self().id()) ? 1 : 0;
      overJournal += JournalMembers.needsJournal(member) ? 1 : 0;
      without += Protocol.hasBroadcasts(member.protocol()) ? 0 : 1;
    }
    return new Audience(
        view.version(),
        overStreams,
        overJournal,
        without,
        view.departed().stream().anyMatch(JournalMembers::needsJournal));
  }
}
