package io.gossip.addon.shared;

/** The packets that have waited during a pause of this process, and so are older than they say. */
public final class PacketBacklog {

  /** The time in which they are read. */
  public static final long DRAIN_NANOS = 200_000_000L;

  private static final long SHORT_PAUSE_NANOS = 1_000_000_000L;

  private long drainedAt = Long.MIN_VALUE;

  /** Notes a pause, and returns whether it was long enough to count. */
  public boolean paused(long now, long nanos) {
    boolean counts = nanos > SHORT_PAUSE_NANOS;
    if (counts) {
      drainedAt = now + DRAIN_NANOS;
    }
    return counts;
  }

  /** Returns whether the present packet may be one of them. */
  public boolean isDraining(long now) {
    return now < drainedAt;
  }
}
