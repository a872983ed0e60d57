package io.gossip.internal.io;

import io.gossip.swim.StreamEnd;
import io.gossip.swim.SwimStats;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;

/** The receiver of all that happens at the sockets. It is called on the event loop. */
public interface NetworkInput {

  /** Handles a decrypted datagram. The buffer is valid during the call only. */
  void datagram(InetSocketAddress from, ByteBuffer packet);

  /** Handles the end of a read. {@code more} says that further datagrams may be waiting. */
  void readComplete(boolean more);

  /** Notes that the other host has accepted the connection of a stream. */
  void reached(long stream);

  /** Handles a stream of this node that is ready for frames. */
  void connected(long stream);

  /** Handles a frame. The buffer is valid during the call only. */
  void received(long stream, ByteBuffer frame);

  /** Handles the reason why the other end has refused a stream. */
  void declined(long stream, String reason);

  /** Handles the end of a stream. */
  void closed(long stream, StreamEnd end);

  /** Returns where failures on the event loop go. */
  EngineFaults faults();

  /** Returns the counters of the engine. */
  SwimStats swimStats();
}
