package io.gossip.netty;

import java.util.concurrent.atomic.AtomicLongArray;

/**
 * The counters of a node's sockets, streams and listeners since the node was built, over all its
 * runs. For any thread. {@link io.gossip.swim.SwimStats} counts what becomes of the packets that
 * were accepted.
 */
@SuppressWarnings("EnumOrdinal") // indexes into an array of this object only
public final class ShellStats {

  /** The counters. */
  public enum Counter {
    /** Datagrams dropped unread: from port 0, or from an address that no host can have. */
    DATAGRAMS_REJECTED,
    /**
     * Encrypted datagrams that carried no message, but a greeting or the answer to one. A few are
     * normal whenever two members meet. Many mean that another process repeats datagrams that were
     * meant for others.
     */
    DATAGRAMS_GREETING,
    /** Datagrams that the kernel refused to send. */
    SENDS_FAILED,
    /** Datagrams not sent because too many were waiting for the kernel. */
    SENDS_DROPPED,
    /** Streams that this node tried to open. */
    STREAMS_OPENED,
    /** Streams of other processes that were accepted. */
    STREAMS_ACCEPTED,
    /** Streams closed at once because there were too many, in total or from one address. */
    STREAMS_REFUSED,
    /** Streams closed because no complete frame came for too long. */
    STREAMS_SILENT,
    /** Streams closed because the other end read too slowly. */
    STREAMS_SLOW,
    /** Streams closed because a frame was longer than allowed. */
    FRAMES_TOO_LONG,
    /** Attempts to accept a new stream that failed. */
    ACCEPTS_FAILED,
    /** Look-ups of seeds that found no address. */
    LOOKUPS_FAILED,
    /** Events dropped because a listener was slow. */
    EVENTS_DROPPED,
    /** Exceptions thrown by listeners. */
    LISTENER_FAILURES,
    /** Exceptions thrown by the state machine, which are bugs. */
    ENGINE_FAULTS
  }

  private final AtomicLongArray counts = new AtomicLongArray(Counter.values().length);

  /** Creates the counters, all 0. */
  public ShellStats() {}

  /** Returns the value of a counter. */
  public long count(Counter counter) {
    return counts.get(counter.ordinal());
  }

  /** Counts one event. Only the node itself may call this. */
  public void add(Counter counter) {
    counts.incrementAndGet(counter.ordinal());
  }

  /** Counts several events. Only the node itself may call this. */
  public void add(Counter counter, long amount) {
    counts.addAndGet(counter.ordinal(), amount);
  }
}
