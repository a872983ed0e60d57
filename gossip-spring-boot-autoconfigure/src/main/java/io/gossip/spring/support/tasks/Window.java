package io.gossip.spring.support.tasks;

import java.time.Duration;

/**
 * The time in which several triggers count as one. It begins with the first trigger. It ends when
 * none has come for a while, but at the latest some time after the first. The caller passes the
 * time.
 */
final class Window {

  private final long quietNanos;
  private final long longestNanos;
  private boolean open;
  private long first;
  private long last;

  /**
   * Creates a closed window.
   *
   * @param quiet how long no trigger must have come
   * @param longest longest time from the first trigger to the end; {@code quiet} if that is longer
   */
  Window(Duration quiet, Duration longest) {
    quietNanos = quiet.toNanos();
    longestNanos = Math.max(quietNanos, longest.toNanos());
  }

  /** Notes a trigger, and opens the window if it is closed. */
  void touch(long now) {
    if (!open) {
      open = true;
      first = now;
    }
    last = now;
  }

  boolean isOpen() {
    return open;
  }

  /** Returns how long the window lasts if no further trigger comes; 0 or less when it is over. */
  long remaining(long now) {
    return Math.min(last + quietNanos - now, first + longestNanos - now);
  }

  void close() {
    open = false;
  }
}
