package io.gossip.swim.engine;

import io.gossip.swim.join.Proofs;
import io.gossip.swim.members.MembershipList;
import io.gossip.swim.members.RecentKeys;
import io.gossip.wire.Message;
import io.gossip.wire.Message.Ping;
import io.gossip.wire.Packet;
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

  private static final int MAX_PINGERS = 64;
  private static final long PINGER_NANOS = 60_000_000_000L;

  private final MembershipList list;
  private final Proofs proofs;

  /**
   * The unknown senders that have named this process lately. Older versions name it only in pings,
   * and send their record after the answer, when they begin a repair.
   */
  private final RecentKeys<Long> pingers = new RecentKeys<>(MAX_PINGERS, PINGER_NANOS);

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

  Meant check(long now, Packet packet) {
    long sender = packet.header().sender();
    if (proofs.knows(sender)) {
      return Meant.FOR_THIS_NODE;
    }
    long named = packet.addressee();
    for (Message message : packet.messages()) {
      if (message instanceof Ping ping && ping.target() != 0) {
        named = ping.target();
      }
    }
    if (named == 0) {
      return pingers.contains(now, sender) ? Meant.FOR_THIS_NODE : Meant.UNSTATED;
    }
    if (named != list.self().handle) {
      return Meant.FOR_ANOTHER;
    }
    if (packet.addressee() == 0) {
      pingers.add(now, sender);
    }
    return Meant.FOR_THIS_NODE;
  }
}
