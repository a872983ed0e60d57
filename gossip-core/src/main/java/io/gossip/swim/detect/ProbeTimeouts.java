package io.gossip.swim.detect;

import io.gossip.swim.kernel.Kernel;
import io.gossip.swim.view.Peer;

/**
 * Calculates how long this node waits for answers, and how often it probes. The times depend on the
 * measured round trips, and grow when this node's local health gets worse (Lifeguard's LHA-Probe,
 * §III-A).
 */
final class ProbeTimeouts {

  private static final int CONNECT_TRIPS = 3;
  private static final int CONNECT_SHARE = 2;
  private static final long FINAL_PROBE_NANOS = 500_000_000L;
  private static final long MAX_FINAL_PROBE_NANOS = 2_000_000_000L;

  /** Used when few members accuse the target and this node's local health is poor. */
  private static final long UNCONFIRMED_FINAL_PROBE_NANOS = 8_000_000_000L;

  private final Kernel kernel;
  private final SuspicionTerms terms;

  ProbeTimeouts(Kernel kernel, SuspicionTerms terms) {
    this.kernel = kernel;
    this.terms = terms;
  }

  /**
   * Returns the time at which the next period begins. A node with worse local health probes less
   * often. If it has heard no member for so long that the isolation hold has ended, it probes fast,
   * to decide about each member.
   */
  long nextPeriod(long now) {
    long interval = kernel.config.probeInterval().toNanos();
    if (isAlone(now)) {
      return now + interval / 2;
    }
    long next = now + kernel.health.scale(interval);
    return kernel.isolation.isIsolated(now)
        ? Math.min(
            next, Math.max(now + interval, kernel.isolation.holdEnds(kernel.list.activeCount())))
        : next;
  }

  /** Returns how long a member's direct answer may take before relays are asked. */
  long direct(long now, Probe.Kind kind, Peer target) {
    // A process whose kernel has just closed a link is gone, however slow it or this node has been.
    boolean hasEnded = kind == Probe.Kind.URGENT && target.hasClosedLinkSince(now);
    return hasEnded
        ? Math.min(direct(now, target), kernel.roundTrips.repeatAfter(target))
        : direct(now, target);
  }

  private long direct(long now, Peer target) {
    long timeout = kernel.roundTrips.timeout(target);
    return isAlone(now) ? timeout : kernel.health.scale(timeout);
  }

  /** Returns how long a probe of this kind lasts. */
  long window(long now, Probe.Kind kind, Peer target) {
    if (kind == Probe.Kind.LAST_LOOK) {
      return finalProbe(now, target);
    }
    long interval = kernel.config.probeInterval().toNanos();
    return isAlone(now) ? interval : kernel.health.scale(interval);
  }

  private long finalProbe(long now, Peer target) {
    if (isAlone(now)) {
      return FINAL_PROBE_NANOS;
    }
    if (kernel.health.isPoor() && target.isUnconfirmed()) {
      return UNCONFIRMED_FINAL_PROBE_NANOS;
    }
    long duration =
        terms.isDoubtful(now)
            ? MAX_FINAL_PROBE_NANOS
            : Math.min(MAX_FINAL_PROBE_NANOS, kernel.health.scale(FINAL_PROBE_NANOS));
    long twoTries = 2 * kernel.roundTrips.timeout(target);
    return Math.max(twoTries, duration);
  }

  /**
   * Returns how long the target's kernel may take to accept a connection, in a probe that lasts for
   * {@code window}. A running host accepts at once. The process on it may use the whole window.
   */
  long connect(long now, Peer target, long window) {
    return Math.max(CONNECT_TRIPS * direct(now, target), window / CONNECT_SHARE);
  }

  private boolean isAlone(long now) {
    return kernel.isolation.isConsideredAlone(now, kernel.list.activeCount());
  }

  /** Records how long a member took to answer. */
  void sample(Peer peer, long nanos) {
    kernel.roundTrips.sample(peer, nanos);
  }
}
