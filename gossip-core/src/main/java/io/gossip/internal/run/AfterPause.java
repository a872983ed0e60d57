package io.gossip.internal.run;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.LongPredicate;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Tells when the view is current again after the process was paused. The threads of the application
 * may wake before the node's, so each of them can notice the pause. Thread-safe.
 */
final class AfterPause {

  /** In a shorter pause, hardly any instance stops and leaves its address to another. */
  static final long LONG_PAUSE_MILLIS = 5_000;

  static final long LONGEST_WAIT_MILLIS = 3_000;

  /** Packets that the node reads so soon after a pause may have waited in its socket. */
  static final long BACKLOG_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

  private static final CompletableFuture<Void> CURRENT = CompletableFuture.completedFuture(null);

  /** The wait after the pause that began when the node was last awake. */
  private record Wait(long lastAwake, long since, CompletableFuture<Void> end) {}

  private final LongSupplier millis;
  private volatile long awakeAt;
  private volatile @Nullable Wait wait;

  // For the event loop only
  private @Nullable Wait noticed;
  private long backlogEnd;

  /**
   * Begins to watch.
   *
   * @param millis the time of day, which also passes while a machine is suspended
   */
  AfterPause(LongSupplier millis) {
    this.millis = millis;
    awakeAt = millis.getAsLong();
  }

  /** Completes when the view is current, or the longest wait is over. Usually it is complete. */
  CompletableFuture<Void> whenCurrent() {
    long now = millis.getAsLong();
    long lastAwake = awakeAt;
    if (now - lastAwake > LONG_PAUSE_MILLIS) {
      begin(lastAwake, now);
    }
    Wait current = wait;
    if (current == null) {
      return CURRENT;
    }
    if (!current.end.isDone() && Math.abs(now - current.since) >= LONGEST_WAIT_MILLIS) {
      current.end.complete(null);
    }
    return current.end;
  }

  /** Notes that the event loop runs. It has to do so about once a second. */
  @SuppressWarnings("FutureReturnValueIgnored") // it only begins or ends the wait
  void awake() {
    whenCurrent();
    awakeAt = millis.getAsLong();
  }

  /** Ends a wait, because the node has stopped. */
  void end() {
    Wait current = wait;
    if (current != null) {
      current.end.complete(null);
    }
  }

  /**
   * Ends a wait if the view is confirmed. The event loop calls this after each input.
   *
   * @param isConfirmedSince returns whether a packet since that time has shown the same view
   */
  @SuppressWarnings("ReferenceEquality") // each pause has its own wait
  void check(long nanos, LongPredicate isConfirmedSince) {
    Wait current = wait;
    if (current == null || current.end.isDone()) {
      return;
    }
    if (current != noticed) {
      noticed = current;
      backlogEnd = nanos + BACKLOG_NANOS;
    } else if (nanos >= backlogEnd && isConfirmedSince.test(backlogEnd)) {
      current.end.complete(null);
    }
  }

  private synchronized void begin(long lastAwake, long now) {
    Wait former = wait;
    if (former == null || former.lastAwake != lastAwake) {
      wait = new Wait(lastAwake, now, new CompletableFuture<>());
    }
  }
}
