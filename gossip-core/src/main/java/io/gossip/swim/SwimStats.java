package io.gossip.swim;

import io.gossip.wire.MessageType;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.util.List;

/**
 * The counters of a state machine since its creation. Only its own thread counts; any thread may
 * read, and may see counters of slightly different moments.
 */
@SuppressWarnings("EnumOrdinal") // indexes into arrays of this object only
public final class SwimStats {

  /** The reason why something received was not used. */
  public enum Drop {
    /** Not a packet of this protocol, cut short, or inconsistent. */
    MALFORMED,
    /** The checksum is wrong. */
    CHECKSUM,
    /** From another cluster. */
    CLUSTER,
    /** In a version of the protocol that this node does not support. */
    VERSION,
    /** Sent by this node itself. */
    OWN,
    /** Received while this node is silent, because another process has its id. */
    SILENT,
    /**
     * An answer that no question led to, that comes from the wrong address, or that is too late.
     */
    UNEXPECTED,
    /** About an unknown member whose record is needed first, or meant for another process. */
    UNKNOWN,
    /** Refused because of a limit. */
    LIMIT,
    /** With a generation more than a year in the future. */
    FUTURE,
    /** About a member that the application does not accept. */
    FILTERED,
    /**
     * News about a member that it has not signed, or an accusation that its accuser has not signed.
     */
    FORGED,
    /** From a source that has recently sent too many wrong signatures. */
    UNCHECKED;

    /** Returns whether the whole packet was dropped; otherwise only one message of it was. */
    public boolean wholePacket() {
      return switch (this) {
        case MALFORMED, CHECKSUM, CLUSTER, VERSION, OWN, SILENT -> true;
        case UNEXPECTED, UNKNOWN, LIMIT, FUTURE, FILTERED, FORGED, UNCHECKED -> false;
      };
    }
  }

  /** The counters of everything else. */
  public enum Counter {
    /** Datagrams handed to {@link Output}. */
    DATAGRAMS_SENT,
    /** Datagrams received, those that were dropped included. */
    DATAGRAMS_RECEIVED,
    /**
     * Bytes of the datagrams sent, {@link SwimConfig#datagramOverhead} included: what UDP carries.
     */
    DATAGRAM_BYTES_SENT,
    /** Bytes received, counted in the same way. */
    DATAGRAM_BYTES_RECEIVED,
    /** Frames written to streams. */
    FRAMES_SENT,
    /** Frames received from streams. */
    FRAMES_RECEIVED,
    /** Bytes of the frames written, {@link SwimConfig#frameOverhead} included. */
    FRAME_BYTES_SENT,
    /** Bytes received, counted in the same way. */
    FRAME_BYTES_RECEIVED,
    /**
     * Packets whose known messages were all read; with the dropped packets, all that were received.
     */
    PACKETS_HANDLED,
    /** Messages skipped because this version does not know their type or their table. */
    MESSAGES_SKIPPED,
    /** Messages lost with the tail of a packet that was cut short. */
    MESSAGES_LOST,
    /** Probes started. */
    PROBES,
    /** Probes answered directly. */
    PROBES_DIRECT,
    /** Probes answered through a relay. */
    PROBES_INDIRECT,
    /** Probes answered over TCP only: UDP to that member is blocked. */
    PROBES_STREAM,
    /** Probes without an answer. */
    PROBES_FAILED,
    /** Probes discarded because this process had paused. */
    PROBES_DISCARDED,
    /** Times that this process was found to have paused. */
    PAUSES,
    /** Suspicions begun by this node. */
    SUSPICIONS,
    /** Suspicions of other members that ended because the member proved to be alive. */
    FALSE_SUSPICIONS,
    /** Members declared dead by this node because they did not answer in time. */
    DEATHS_DECLARED,
    /** Members declared dead by this node at once, because their end was proven. */
    DEATHS_PROVEN,
    /** Members that were declared dead and came back with the same generation. */
    FALSE_DEATHS,
    /** Accusations against this node that it refuted. */
    REFUTATIONS,
    /** Accusers that are ignored for a while, because too many members refuted them. */
    ACCUSERS_SILENCED,
    /** Times that a death was postponed because too many were due at once. */
    VERDICTS_BRAKED,
    /** Times that a death was postponed because this node heard no other member. */
    VERDICTS_HELD,
    /** Times that a zone or region was found to be cut off. */
    ZONES_HELD,
    /** Times that a death was postponed because the member's zone was silent. */
    VERDICTS_HELD_BY_ZONE,
    /** Final probes that found the member alive. */
    LAST_LOOKS_SAVED,
    /** Times that large datagrams were found not to reach a member, though small ones do. */
    PATHS_NARROW,
    /** Watch links that this node tried to open. */
    LINKS_OPENED,
    /** Watch links to active members that ended. */
    LINKS_LOST,
    /** Watch links of other members that were refused, because there were too many. */
    WATCHERS_REFUSED,
    /** Repairs begun. */
    SYNCS,
    /** Repairs after which both sides had the same view. */
    SYNCS_FINISHED,
    /**
     * Repairs without that result when the next one began, or when four sync intervals had passed.
     */
    SYNCS_UNFINISHED,
    /** Rumors that were dropped because the queue was full. */
    RUMORS_DROPPED,
    /** Gossip rounds that were skipped because of the bandwidth limit. */
    ROUNDS_CAPPED,
    /** Attempts of this node to join. */
    JOINS_ATTEMPTED,
    /** Joins that a seed accepted. */
    JOINS_ACCEPTED,
    /** Joins that failed. */
    JOINS_FAILED,
    /** Joining nodes that this node accepted. */
    JOINERS_ACCEPTED,
    /** Joining nodes that this node refused or sent to other members. */
    JOINERS_REFUSED,
    /** Joining nodes that were told only a few members, because many joined at once. */
    JOINERS_SAMPLED,
    /** Tombstones dropped early, because there were too many. */
    TOMBSTONES_DROPPED,
    /** Range broadcasts that this node has begun. */
    BROADCASTS,
    /** Packets of broadcasts that were sent again for lack of an answer. */
    BROADCASTS_REPEATED,
    /** Broadcasts that a limit kept this node from beginning or passing on. */
    BROADCASTS_CAPPED
  }

  private static final VarHandle COUNTS = MethodHandles.arrayElementVarHandle(long[].class);

  private final long[] counts = new long[Counter.values().length];
  private final long[] nanos = new long[Counter.values().length];
  private final long[] drops = new long[Drop.values().length];
  private final long[] sent = new long[MessageType.values().length];
  private final long[] received = new long[MessageType.values().length];

  /** Creates counters that are all 0. */
  public SwimStats() {}

  /** Returns the value of a counter. */
  public long count(Counter counter) {
    return (long) COUNTS.getOpaque(counts, counter.ordinal());
  }

  /**
   * Returns the total time, in nanoseconds, of the probes or repairs that {@code outcome} counts:
   * PROBES_DIRECT, PROBES_INDIRECT, PROBES_STREAM, PROBES_FAILED, SYNCS_FINISHED or
   * SYNCS_UNFINISHED; 0 for any other counter.
   */
  public long nanos(Counter outcome) {
    return (long) COUNTS.getOpaque(nanos, outcome.ordinal());
  }

  /** Returns the number of packets or messages dropped for this reason. */
  public long dropped(Drop reason) {
    return (long) COUNTS.getOpaque(drops, reason.ordinal());
  }

  /** Returns the number of messages of this type sent, on datagrams and streams. */
  public long sent(MessageType type) {
    return (long) COUNTS.getOpaque(sent, type.ordinal());
  }

  /** Returns the number of messages of this type received, on datagrams and streams. */
  public long received(MessageType type) {
    return (long) COUNTS.getOpaque(received, type.ordinal());
  }

  /** Returns new counters with the present sums of both. */
  public SwimStats plus(SwimStats other) {
    SwimStats sum = new SwimStats();
    for (SwimStats each : List.of(this, other)) {
      add(sum.counts, each.counts);
      add(sum.nanos, each.nanos);
      add(sum.drops, each.drops);
      add(sum.sent, each.sent);
      add(sum.received, each.received);
    }
    return sum;
  }

  private static void add(long[] counters, long[] amounts) {
    for (int i = 0; i < counters.length; i++) {
      add(counters, i, (long) COUNTS.getOpaque(amounts, i));
    }
  }

  public void add(Counter counter) {
    add(counts, counter.ordinal(), 1);
  }

  public void add(Counter counter, long amount) {
    add(counts, counter.ordinal(), amount);
  }

  public void took(Counter outcome, long amount) {
    add(nanos, outcome.ordinal(), amount);
  }

  public void drop(Drop reason) {
    add(drops, reason.ordinal(), 1);
  }

  public void sent(MessageType type, int amount) {
    add(sent, type.ordinal(), amount);
  }

  public void received(MessageType type, int amount) {
    add(received, type.ordinal(), amount);
  }

  private static void add(long[] counters, int index, long amount) {
    COUNTS.setOpaque(counters, index, counters[index] + amount);
  }
}
