package io.gossip.addon.messages;

import io.gossip.addon.messages.protocol.stream.StreamMember;
import io.gossip.membership.Member;
import io.gossip.membership.Membership;

/**
 * Who gets the messages of this node, in one view.
 *
 * @param listeners the other active members that listen
 */
record Audience(long version, int listeners) {

  static Audience of(Membership view) {
    int listeners = 0;

    for (Member member : view.members()) {
      listeners += StreamMember.listens(member) && !member.id().equals(view.self().id()) ? 1 : 0;
    }
    return new Audience(view.version(), listeners);
  }
}
