package io.gossip.swim.engine;

import io.gossip.swim.join.Proofs;
import io.gossip.swim.kernel.Kernel;
import io.gossip.wire.Packet;
import io.gossip.wire.ProbeMessage.Ping;
import io.gossip.wire.Update;
import org.jspecify.annotations.Nullable;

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

  private final Kernel kernel;
  private final Proofs proofs;

  Addressing(Kernel kernel, Proofs proofs) {
    this.kernel = kernel;
    this.proofs = proofs;
  }

  /** Returns whether an update counts. News about this process does, because it may refute it. */
  boolean allows(Meant meant, Update update) {
    if (meant == Meant.FOR_THIS_NODE) {
      return true;
    }
    return !(update instanceof Update.Alive)
        && (meant == Meant.UNSTATED || update.handle() == kernel.list.self().handle);
  }

  Meant check(Packet packet, @Nullable Ping ping) {
    if (proofs.knows(packet.header().sender())) {
      return Meant.FOR_THIS_NODE;
    }
    long named = ping != null && ping.target() != 0 ? ping.target() : packet.addressee();
    if (named == 0) {
      return Meant.UNSTATED;
    }
    return named == kernel.list.self().handle ? Meant.FOR_THIS_NODE : Meant.FOR_ANOTHER;
  }
}
