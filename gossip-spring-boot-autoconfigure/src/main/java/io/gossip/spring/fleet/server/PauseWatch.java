package io.gossip.spring.fleet.server;

import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Tells a server that its process has just been paused, so that the view may be old. The node
 * notices that too, but only after the server has answered the requests that waited. Not
 * thread-safe.
 */
public final class PauseWatch {

  private static final long LONG_PAUSE_MILLIS = 5_000;
  private static final long CATCH_UP_MILLIS = 3_000;

  private final LongSupplier millis;
  private long lastSeen;
  private long leftToCatchUp;

  /**
   * Creates the watch.
   *
   * @param millis the time of day, which also passes while a machine is suspended
   */
  public PauseWatch(LongSupplier millis) {
    this.millis = millis;
    this.lastSeen = millis.getAsLong();
  }

  /** Looks at the clock once a second on the thread of the server, until that ends. */
  @SuppressWarnings("FutureReturnValueIgnored") // the task cannot fail
  void runOn(ScheduledExecutorService thread) {
    thread.scheduleWithFixedDelay(this::look, 0, 1, TimeUnit.SECONDS);
  }

  /** Returns whether the node may not have heard yet what has happened during a pause. */
  public boolean isCatchingUp() {
    look();
    return leftToCatchUp > 0;
  }

  private void look() {
    long now = millis.getAsLong();
    long passed = Math.max(0, now - lastSeen);
    lastSeen = now;
    leftToCatchUp =
        passed > LONG_PAUSE_MILLIS ? CATCH_UP_MILLIS : Math.max(0, leftToCatchUp - passed);
  }
}
