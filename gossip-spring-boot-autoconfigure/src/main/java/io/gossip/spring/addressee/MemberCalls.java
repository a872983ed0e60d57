package io.gossip.spring.addressee;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * The calls of members that the web server works on. Only they have an {@link Addressee}.
 * Thread-safe.
 */
public final class MemberCalls {

  /** The time in which a caller sends its next call on a connection that has become free. */
  private static final long PAUSE_NANOS = Duration.ofMillis(200).toNanos();

  /** Calls that take longer may be streams, which the application ends only after the drain. */
  private static final long LONGEST_NANOS = Duration.ofSeconds(2).toNanos();

  private final AtomicInteger running = new AtomicInteger();
  private volatile long beganAt;
  private volatile long endedAt = System.nanoTime() - PAUSE_NANOS;

  MemberCalls() {}

  void begin() {
    beganAt = System.nanoTime();
    running.incrementAndGet();
  }

  void end() {
    endedAt = System.nanoTime();
    running.decrementAndGet();
  }

  /** Returns whether further calls may wait in a caller's pool for the connection of one. */
  public boolean mayBeFollowed() {
    long now = System.nanoTime();
    return (running.get() > 0 && now - beganAt < LONGEST_NANOS) || now - endedAt < PAUSE_NANOS;
  }
}
