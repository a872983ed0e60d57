package io.gossip.sim;

/** The limited upload of a machine: a rate in bytes per second, with a queue before it. */
final class Pipe {
  /** Returned if the queue has no room. */
  static final long FULL = -1;

  private final long bytesPerSecond;
  private final long longestWait;
  private long free;

  Pipe(long bytesPerSecond, long queueBytes) {
    if (bytesPerSecond < 1) {
      throw new IllegalArgumentException(
          "bytesPerSecond must be at least 1, but was " + bytesPerSecond);
    }
    this.bytesPerSecond = bytesPerSecond;
    longestWait = nanos(queueBytes);
  }

  /**
   * Returns the nanoseconds until this datagram has passed; {@link #FULL} if the queue has no room.
   */
  long datagram(long now, int bytes) {
    return free - now > longestWait ? FULL : stream(now, bytes);
  }

  /**
   * Returns the nanoseconds until these bytes have passed. They wait elsewhere if the queue is
   * full.
   */
  long stream(long now, int bytes) {
    free = Math.max(free, now) + nanos(bytes);
    return free - now;
  }

  private long nanos(long bytes) {
    return bytes * 1_000_000_000L / bytesPerSecond;
  }
}
