package io.gossip.swim.suspicion;

import io.gossip.membership.Evidence;
import io.gossip.swim.Rule;
import io.gossip.swim.SwimConfig;
import io.gossip.swim.members.Isolation;
import io.gossip.swim.members.MembershipList;
import io.gossip.swim.members.Suspicion;
import io.gossip.swim.transmit.StreamPings;
import io.gossip.swim.transmit.StreamProxy;
import io.gossip.wire.Update;
import java.util.List;

/**
 * Decides how long a suspicion lasts. That depends on the size of the cluster (Lifeguard §III-B),
 * on whether other members can confirm it, and on whether earlier suspicions were wrong.
 */
public final class SuspicionTerms {

  private static final long BLOCKED_TCP_FLOOR = 5_000_000_000L;

  /**
   * The longest floor for a member whose host accepted a connection, where a proxy accepts all
   * connections. A process that pauses for five seconds is not declared dead, and a host that is
   * gone does not stay a member for long.
   */
  private static final long PROXIED_FLOOR = 6_000_000_000L;

  private static final long DOUBT_NANOS = 30_000_000_000L;

  private final SwimConfig config;
  private final MembershipList list;
  private final Isolation isolation;
  private final CrashQuorum crashQuorum;
  private final StreamProxy proxy;
  private final StreamPings streamPings;

  private long lastFalse = Long.MIN_VALUE / 2;

  public SuspicionTerms(
      SwimConfig config,
      MembershipList list,
      Isolation isolation,
      CrashQuorum crashQuorum,
      StreamProxy proxy,
      StreamPings streamPings) {
    this.streamPings = streamPings;
    this.proxy = proxy;
    this.config = config;
    this.list = list;
    this.isolation = isolation;
    this.crashQuorum = crashQuorum;
  }

  /** Starts a suspicion that has no accuser yet. */
  Suspicion begin(long now, int incarnation) {
    int members = list.activeCount();
    // If there are too few other members to ask, no confirmation is waited for (memberlist).
    boolean tooFewToAsk =
        members - 2 < config.confirmations() || isolation.isConsideredAlone(now, members);
    boolean waits = config.has(Rule.CONFIRMATIONS) && !tooFewToAsk;
    int confirmations = waits ? config.confirmations() : 0;
    double min =
        config.suspicionMultiplier()
            * Math.max(1, Math.log10(members))
            * config.probeInterval().toNanos();
    if (streamPings.seemBlocked()) {
      min = Math.max(min, BLOCKED_TCP_FLOOR);
    }
    long floor = config.unresponsiveFloor().toNanos();
    return new Suspicion(
        now,
        incarnation,
        confirmations,
        (long) min,
        (long) (min * config.suspicionMaxMultiplier()),
        proxy.isThere() ? Math.min(floor, PROXIED_FLOOR) : floor,
        crashQuorum.rememberedObservers());
  }

  /** Records that a suspicion has proved to be wrong. */
  void suspicionWasWrong(long now, Suspicion refuted) {
    lastFalse = now;
    if (foundSilentStream(refuted)) {
      streamPings.silenceWasFalse();
    }
  }

  /**
   * Returns whether suspicions of this node were wrong recently, so that the next one may be wrong
   * too.
   */
  public boolean isDoubtful(long now) {
    return now - lastFalse < DOUBT_NANOS;
  }

  private boolean foundSilentStream(Suspicion refuted) {
    List<Update.Charge> charges = refuted.charges();
    for (int i = 0; i < charges.size(); i++) {
      if (charges.get(i).accuser() == list.self().handle) {
        return charges.get(i).evidence() == Evidence.SILENT;
      }
    }
    return false;
  }
}
