package io.gossip.addon.messages;

import io.gossip.addon.messages.protocol.stream.StreamMember;
import io.gossip.membership.Member;
import io.gossip.membership.Membership;
import io.gossip.wire.Protocol;

/**
 * Who gets the messages of this node, in one view.
 *
 * @param listeners the other active members that listen
 * @param without the active members whose version has no message streams
 */
record Audience(long version, int listeners, int without) {

  static Audience of(Membership view) {
    int listeners = 0;
    int without = 0;
    for (Member member : view.members()) {
      listeners += StreamMember.listens(member) && !member.id().equals(view.self().id()) ? 1 : 0;
      without += Protocol.hasMessageStreams(member.protocol()) ? 0 : 1;
    }
    return new Audience(view.version(), listeners, without);
  }
}
