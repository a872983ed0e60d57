package io.gossip.swim.kernel;

import io.gossip.swim.SwimConfig;
import io.gossip.swim.TokenBucket;

/**
 * Divides this node's bandwidth among kinds of news, so that the less important ones never delay
 * the others.
 */
public final class BandwidthShares {

  /** The kinds of news, the most important first. */
  public enum Share {
    /** Whether members are alive. It may use all there is, and a little more. */
    LIVENESS,
    /** New members and changes of state. They leave room for one datagram. */
    CHANGES,
    /** Urgent news of extensions. It leaves room for changes, and beyond that counts as DATA. */
    URGENT_DATA,
    /**
     * All other traffic of extensions. It gets what the others leave, and at least a quarter of the
     * rate.
     */
    DATA;

    /** Returns whether gossip carries such news too. */
    public boolean isAboutMembers() {
      return this == LIVENESS || this == CHANGES;
    }
  }

  /** The time after which a sender that found no room looks again. */
  public static final long RETRY_NANOS = 20_000_000L;

  /**
   * Limits bursts, so that no second carries more than the rate and a fifth, whatever came before
   * it.
   */
  private static final double BURSTS_PER_SECOND = 5;

  private static final long BURST_NANOS = (long) (1e9 / BURSTS_PER_SECOND);

  /** Deaths and leaves may exceed the bandwidth cap by one part in this many. */
  private static final double DEPARTURE_SHARE = 20;

  private static final double MESSAGE_SHARE = 4;

  /** The cap as news of members sees it: without the messages that only used what was left. */
  final TokenBucket membership;

  final TokenBucket departures;
  private final TokenBucket leftOver;
  private final TokenBucket messages;
  private final double datagram;

  /** Below this level, one more packet could take the room that changes need. */
  private final double reserve;

  /**
   * Until then, extensions have had more than their quarter as urgent news. They must not take the
   * room that this leaves to members as well.
   */
  private long urgentUntil = Long.MIN_VALUE;

  BandwidthShares(SwimConfig config) {
    double rate = config.bandwidth();
    double burst = rate / BURSTS_PER_SECOND;
    this.membership = new TokenBucket(burst, rate);
    this.departures = new TokenBucket(rate / DEPARTURE_SHARE, rate / DEPARTURE_SHARE);
    this.messages = new TokenBucket(burst / MESSAGE_SHARE, rate / MESSAGE_SHARE);
    this.leftOver = new TokenBucket(burst / 2, rate);
    this.datagram = Math.min(config.maxPacketSize(), burst / MESSAGE_SHARE);
    this.reserve = datagram + config.maxPacketSize();
  }

  /**
   * Returns the bytes that may be sent now. As long as that is above 0, one more packet may be
   * sent.
   */
  public int room(long now, Share share) {
    double level = membership.level(now);
    return (int)
        switch (share) {
          case LIVENESS -> Math.max(level, departures.level(now));
          case CHANGES -> level - datagram;
          case URGENT_DATA -> Math.max(level - reserve, room(now, Share.DATA));
          case DATA -> {
            double free = now < urgentUntil ? level - reserve : level;
            yield Math.max(leftOver.level(now), Math.min(free, messages.level(now)));
          }
        };
  }

  /** Counts a packet that belongs to no share. */
  void spend(long now, int bytes) {
    membership.spend(now, bytes);
    leftOver.spend(now, bytes);
  }

  /** Counts a packet of a share. */
  void spend(long now, Share share, int bytes) {
    if (share == Share.DATA || (share == Share.URGENT_DATA && membership.level(now) < reserve)) {
      if (!leftOver.has(now, 1) && messages.has(now, 1)) {
        membership.spend(now, bytes);
      }
      messages.spend(now, bytes);
      leftOver.spend(now, bytes);
    } else {
      if (share == Share.URGENT_DATA) {
        urgentUntil = now + BURST_NANOS;
      } else if (!membership.has(now, 1)) {
        departures.spend(now, bytes);
      }
      spend(now, bytes);
    }
  }
}
