package io.gossip.swim.detect;

import io.gossip.membership.Evidence;
import io.gossip.swim.Rule;
import io.gossip.swim.kernel.Kernel;
import io.gossip.swim.view.Suspicion;
import io.gossip.wire.Update;
import java.util.List;

/**
 * Decides how long a suspicion lasts. That depends on the size of the cluster (Lifeguard §III-B),
 * on whether other members can confirm it, and on whether earlier suspicions were wrong.
 */
final class SuspicionTerms {

  private static final long BLOCKED_TCP_FLOOR = 5_000_000_000L;

  /**
   * The longest floor for a member whose host accepted a connection, where a proxy accepts all
   * connections. A process that pauses for five seconds is not declared dead, and a host that is
   * gone does not stay a member for long.
   */
  private static final long PROXIED_FLOOR = 6_000_000_000L;

  private static final long DOUBT_NANOS = 30_000_000_000L;

  private final Kernel kernel;
  private final CrashQuorum crashQuorum;

  private long lastFalse = Long.MIN_VALUE / 2;

  SuspicionTerms(Kernel kernel, CrashQuorum crashQuorum) {
    this.kernel = kernel;
    this.crashQuorum = crashQuorum;
  }

  /** Starts a suspicion that has no accuser yet. */
  Suspicion begin(long now, int incarnation) {
    int members = kernel.list.activeCount();
    // If there are too few other members to ask, no confirmation is waited for (memberlist).
    boolean tooFewToAsk =
        members - 2 < kernel.config.confirmations()
            || kernel.isolation.isConsideredAlone(now, members);
    boolean waits = kernel.config.has(Rule.CONFIRMATIONS) && !tooFewToAsk;
    int confirmations = waits ? kernel.config.confirmations() : 0;
    double min =
        kernel.config.suspicionMultiplier()
            * Math.max(1, Math.log10(members))
            * kernel.config.probeInterval().toNanos();
    if (kernel.streamPings.seemBlocked()) {
      min = Math.max(min, BLOCKED_TCP_FLOOR);
    }
    long floor = kernel.config.unresponsiveFloor().toNanos();
    return new Suspicion(
        now,
        incarnation,
        confirmations,
        (long) min,
        (long) (min * kernel.config.suspicionMaxMultiplier()),
        kernel.proxy.isThere() ? Math.min(floor, PROXIED_FLOOR) : floor,
        crashQuorum.rememberedObservers());
  }

  /** Records that a suspicion has proved to be wrong. */
  void suspicionWasWrong(long now, Suspicion refuted) {
    lastFalse = now;
    if (foundSilentStream(refuted)) {
      kernel.streamPings.silenceWasFalse();
    }
  }

  /**
   * Returns whether suspicions of this node were wrong recently, so that the next one may be wrong
   * too.
   */
  boolean isDoubtful(long now) {
    return now - lastFalse < DOUBT_NANOS;
  }

  private boolean foundSilentStream(Suspicion refuted) {
    List<Update.Charge> charges = refuted.charges();
    for (int i = 0; i < charges.size(); i++) {
      if (charges.get(i).accuser() == kernel.list.self().handle) {
        return charges.get(i).evidence() == Evidence.SILENT;
      }
    }
    return false;
  }
}
