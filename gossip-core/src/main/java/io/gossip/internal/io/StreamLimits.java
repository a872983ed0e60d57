package io.gossip.internal.io;

import java.time.Duration;

/**
 * The limits for the streams of a node, so that other processes cannot use too much of it.
 *
 * @param accepted how many accepted streams may be open at a time
 * @param perAddress how many of them may come from one address; addresses of this machine have no
 *     such limit
 * @param firstFrame longest time until an accepted stream must have brought a complete frame
 * @param idle longest time in which a stream may carry no complete frame in either direction
 * @param slow longest time for which the other end may leave more than {@link #PENDING_BYTES}
 *     unread, or may take to read the rest after its stream was closed
 */
public record StreamLimits(
    int accepted, int perAddress, Duration firstFrame, Duration idle, Duration slow) {

  /**
   * Bytes that may wait until the other end reads them. While more wait, nothing is read from it.
   */
  static final int PENDING_BYTES = 256 * 1024;

  /**
   * Frames that one stream may bring in a second. A new member asks for a view of 20,000 members in
   * some 50 frames; all other streams bring only a few.
   */
  public static final int FRAMES_PER_SECOND = 256;

  /**
   * Bytes that are read from a stream before all other streams, and the datagrams, have their turn:
   * some thirty questions. A large state arrives just as soon, in more turns.
   */
  public static final int BYTES_PER_TURN = 2_048;

  /** Longest time to open a connection; the state machine gives up earlier. */
  static final Duration CONNECT = Duration.ofSeconds(5);

  /** 256 streams, 16 from one address, 10 s for the first frame, 30 s idle, 10 s slow. */
  public static final StreamLimits DEFAULT =
      new StreamLimits(
          256, 16, Duration.ofSeconds(10), Duration.ofSeconds(30), Duration.ofSeconds(10));
}
