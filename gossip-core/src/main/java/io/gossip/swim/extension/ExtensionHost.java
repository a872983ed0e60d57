package io.gossip.swim.extension;

import io.gossip.swim.members.EngineContext;
import io.gossip.swim.members.PacketOrigin;
import io.gossip.swim.members.Streams;
import io.gossip.swim.members.Tombstones;
import io.gossip.swim.spread.Broadcasts;
import io.gossip.swim.suspicion.LocalMember;
import io.gossip.swim.transmit.Outbox;
import io.gossip.swim.transmit.Signatures;

/**
 * The parts of the engine that an extension may use.
 *
 * @param context members, timers, random numbers and counters
 * @param origin where the present packet comes from
 */
public record ExtensionHost(
    EngineContext context,
    LocalMember self,
    Joins joins,
    Tombstones tombstones,
    Signatures signatures,
    PacketOrigin origin,
    Channels channels) {

  /** The attempts of this node to join. A member may become known before any of them has ended. */
  public interface Joins {

    /** Returns whether a node that has been asked may soon name further members. */
    boolean expectMembers(long now);
  }

  /**
   * The ways to send: to all members with {@link Broadcasts#begin}, on a stream, and in one
   * datagram with {@link Outbox#sendTogether}.
   */
  public record Channels(Broadcasts broadcasts, Streams streams, Outbox outbox) {}
}
