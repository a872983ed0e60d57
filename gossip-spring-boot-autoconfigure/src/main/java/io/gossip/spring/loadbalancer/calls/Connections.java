package io.gossip.spring.loadbalancer.calls;

import io.gossip.membership.Identity;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * How many connections to one address the application's pools may hold. A host that vanishes closes
 * none of them, so each fails one later call, whatever runs at that address by then. Thread-safe.
 *
 * <p>The pools cannot be seen, and each client has its own. The only sure bound is that each answer
 * leaves at most one connection.
 */
final class Connections {

  /** The largest default of one pool is 500. */
  private static final int MOST = 2048;

  /**
   * How long old connections are expected. Reactor Netty keeps an idle one without a limit, so this
   * is far above the 30 s of the JDK's client: a shorter time would blame a healthy instance.
   */
  private static final long KEPT_NANOS = Duration.ofMinutes(20).toNanos();

  private @Nullable Identity process;

  /** Those of the present process, up to {@link #MOST}. */
  private volatile int answers;

  /** What one pool holds: the most calls at once, less the connections that have broken since. */
  private volatile int ofOnePool;

  /** The most that may lead to a process that is gone. */
  private int stale;

  private long staleSince;

  /** Notes who is called at this address from now on. */
  synchronized void leadTo(long now, Identity instance) {
    if (!instance.equals(process)) {
      process = instance;
      becomeStale(now);
    }
  }

  /** Notes that the instance was gone, and may have closed its connections unnoticed. */
  synchronized void becomeStale(long now) {
    stale = Math.min(MOST, stale(now) + answers);
    staleSince = now;
    answers = 0;
  }

  void answered(int callsAtOnce) {
    if (answers < MOST || callsAtOnce > ofOnePool) {
      synchronized (this) {
        answers = Math.min(MOST, answers + 1);
        ofOnePool = Math.max(ofOnePool, callsAtOnce);
      }
    }
  }

  /**
   * Counts a broken connection, and returns whether that says nothing about the instance. A reset
   * after the end of a process has the sure bound. With less evidence, only one pool is excused.
   *
   * @param atOnce whether it was reset, and has not run into a timeout
   * @param wasTrial whether the instance is in quarantine already, as after a firewall has
   *     forgotten the connections
   */
  synchronized boolean broke(long now, boolean atOnce, boolean wasTrial) {
    boolean mayBePooled = ofOnePool > 0;
    boolean mayBeStale = stale(now) > 0;
    ofOnePool = Math.max(0, ofOnePool - 1);
    stale = Math.max(0, stale - 1);
    return atOnce ? mayBeStale || (mayBePooled && wasTrial) : mayBeStale && mayBePooled;
  }

  private int stale(long now) {
    return now - staleSince < KEPT_NANOS ? stale : 0;
  }
}
