package io.gossip.spring.calls;

import io.gossip.membership.Identity;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * How many connections to one address the application's pools may hold. A host that vanishes closes
 * none of them, so each fails one later call, whatever runs at that address by then. Thread-safe.
 */
final class Connections {

  /** Each client has a pool of its own, and a body holds a connection after its call has ended. */
  private static final int UNCOUNTED = 32;

  /** The longest time for which a client keeps an idle connection: that of Java 17. */
  private static final long KEPT_NANOS = Duration.ofMinutes(20).toNanos();

  private @Nullable Identity process;
  private boolean hasAnswered;

  /** The most calls that were under way at once, less the connections that have broken since. */
  private volatile int open;

  /** Those that may lead to a process that is gone. */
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
    if (hasAnswered) {
      stale = Math.max(stale, open + UNCOUNTED);
      staleSince = now;
    }
  }

  void answered(int callsAtOnce) {
    if (callsAtOnce > open) {
      synchronized (this) {
        hasAnswered = true;
        open = Math.max(open, callsAtOnce);
      }
    }
  }

  /**
   * Counts a broken connection, and returns whether that says nothing about the instance.
   *
   * @param atOnce whether it was reset, and has not run into a time-out
   * @param wasTrial whether the instance is in quarantine already, as after a firewall has
   *     forgotten the connections
   */
  synchronized boolean broke(long now, boolean atOnce, boolean wasTrial) {
    boolean mayBeOld = open > 0;
    boolean mayBeStale = stale > 0 && now - staleSince < KEPT_NANOS;
    open = Math.max(0, open - 1);
    stale = mayBeStale ? stale - 1 : 0;
    return atOnce ? mayBeStale || (mayBeOld && wasTrial) : mayBeStale && mayBeOld;
  }
}
