package io.gossip.swim.engine;

import io.gossip.swim.join.Proofs;
import io.gossip.swim.members.MembershipList;
import io.gossip.wire.Message;
import io.gossip.wire.Packet;
import io.gossip.wire.ProbeMessage.Ping;
import io.gossip.wire.Update;

/**
 * Decides whether the news in a datagram was meant for this process. Members of another cluster may
 * still send to a member that had this address before. One record from them would join the two
 * clusters. A sender that names this process has it in its view, so it belongs to this cluster.
 */
final class Addressing {

  /** The process that a datagram is meant for. */
  enum Meant {
    /** This one, or the sender is known. */
    FOR_THIS_NODE,
    /** The datagram does not say. It may tell of members, but add none. */
    UNSTATED,
    /** Another one. */
    FOR_ANOTHER
  }

  private final MembershipList list;
  private final Proofs proofs;

  Addressing(MembershipList list, Proofs proofs) {
    this.list = list;
    this.proofs = proofs;
  }

  /** Returns whether an update counts. News about this process does, because it may refute it. */
  boolean allows(Meant meant, Update update) {
    if (meant == Meant.FOR_THIS_NODE) {
      return true;
    }
    return !(update instanceof Update.Alive)
        && (meant == Meant.UNSTATED || update.handle() == list.self().handle);
  }

  Meant check(Packet packet) {
    if (proofs.knows(packet.header().sender())) {
      return Meant.FOR_THIS_NODE;
    }
    long named = packet.addressee();
    for (Message message : packet.messages()) {
      if (message instanceof Ping ping && ping.target() != 0) {
        named = ping.target();
      }
    }
    if (named == 0) {
      return Meant.UNSTATED;
    }
    return named == list.self().handle ? Meant.FOR_THIS_NODE : Meant.FOR_ANOTHER;
  }
}
