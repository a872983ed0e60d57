package io.gossip.addon.messages.protocol.journal;

import io.gossip.message.ReceivedMessage;
import io.gossip.swim.SwimConfig;

/**
 * The limit on what the members of a cluster publish together. Each member gets all messages, so
 * each knows the rate by itself. Not thread-safe.
 *
 * <p>A member may always publish its own equal share, so that a busy publisher does not silence the
 * others.
 */
public final class MessageQuota {

  /**
   * A smaller message counts as this many bytes, because its packets cost more than its content.
   */
  public static final int LEAST_BYTES = 100;

  private static final int BANDWIDTH_SHARE = 16;
  private static final long SECOND = 1_000_000_000L;
  private static final long BURST_NANOS = 10 * SECOND;

  private final int bytesPerSecond;

  /** The time at which the rate has caught up with the messages of all members. */
  private long clusterPaidAt;

  /** The time at which this member's share has caught up with its last message. */
  private long ownPaidAt;

  /** Creates the limit that follows from the bandwidth. Times must not be negative. */
  public MessageQuota(SwimConfig config) {
    this.bytesPerSecond = config.bandwidth() / BANDWIDTH_SHARE;
  }

  /** Returns the rate of the whole cluster. A burst may have the bytes of ten seconds. */
  public int bytesPerSecond() {
    return bytesPerSecond;
  }

  /**
   * Counts a message of this node and returns 0, or refuses it and returns the nanoseconds to wait.
   */
  public long take(long now, int bytes, int members) {
    long cost = cost(bytes);
    long wait = Math.min(clusterPaidAt + cost - BURST_NANOS, ownPaidAt) - now;
    if (wait > 0) {
      return wait;
    }
    ownPaidAt = now + cost * Math.max(1, members);
    count(now, cost);
    return 0;
  }

  /**
   * Counts a message of another member, unless it is so late that it says nothing about the present
   * rate.
   */
  public void received(long now, ReceivedMessage message) {
    if (!message.isOwn() && message.age().toNanos() < BURST_NANOS) {
      count(now, cost(message.size()));
    }
  }

  /** Members that publish in the same moment exceed the burst; at most a second one is paid off. */
  private void count(long now, long cost) {
    clusterPaidAt = Math.min(Math.max(clusterPaidAt, now) + cost, now + 2 * BURST_NANOS);
  }

  private long cost(int bytes) {
    return Math.max(LEAST_BYTES, bytes) * SECOND / bytesPerSecond;
  }
}
