package io.gossip.spring.loadbalancer.calls;

import io.gossip.membership.OneLine;
import io.gossip.swim.TokenBucket;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The last failed calls to one service, and their log. Guarded by the service. */
final class FailedCalls {

  private static final Logger log = LoggerFactory.getLogger(FailedCalls.class);

  private static final int KEPT = 20;
  private static final int LINES_AT_ONCE = 5;
  private static final double LINES_PER_SECOND = 0.1;

  /** All calls fail if this many have in a row, and none has succeeded for a while. */
  private static final int LEAST_IN_A_ROW = 5;

  private static final long LEAST_NANOS = Duration.ofSeconds(2).toNanos();

  /** How long the last failure stands for the present. */
  private static final long PRESENT_NANOS = Duration.ofMinutes(1).toNanos();

  private final String service;
  private final long createdAt;
  private final Deque<FailedCall> last = new ArrayDeque<>();
  private final TokenBucket lines = new TokenBucket(LINES_AT_ONCE, LINES_PER_SECOND);
  private long unlogged;
  private long inARow;
  private long firstAt;
  private long lastAt;

  /** The last of the failures in a row. */
  private @Nullable FailedCall latest;

  FailedCalls(String service, long now) {
    this.service = service;
    createdAt = now;
  }

  void add(long now, FailedCall failure) {
    last.addFirst(failure);
    if (last.size() > KEPT) {
      last.removeLast();
    }
    if (failure.lane() == null) {
      firstAt = inARow++ == 0 ? now : firstAt;
      lastAt = now;
      latest = failure;
    }
    if (failure.instance() != null) { // the load balancer logs that it has none
      log(now, failure);
    }
  }

  void callSucceeded() {
    inARow = 0;
    latest = null;
  }

  /** Returns them, the newest first. */
  List<FailedCall> last() {
    return List.copyOf(last);
  }

  /**
   * Returns the last failure if no call succeeds at present, or if the last one found no instance.
   */
  @Nullable FailedCall outage(long now) {
    boolean isOutage =
        latest != null
            && now - lastAt < PRESENT_NANOS
            && (latest.instance() == null
                || (inARow >= LEAST_IN_A_ROW && now - firstAt >= LEAST_NANOS));
    return isOutage ? latest : null;
  }

  private void log(long now, FailedCall failure) {
    if (!lines.take(now - createdAt, 1)) {
      unlogged++;
      return;
    }
    log.atInfo() // the application gets the error, and decides how serious it is
        .addKeyValue("gossip.service", service)
        .addKeyValue("gossip.instance", failure.instance())
        .log(
            "A call to {} failed: {}{}",
            OneLine.of(service),
            failure,
            unlogged == 0 ? "" : " (and " + unlogged + " more since the last of these lines)");
    unlogged = 0;
  }
}
