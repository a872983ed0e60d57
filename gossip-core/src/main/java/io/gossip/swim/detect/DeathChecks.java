package io.gossip.swim.detect;

import io.gossip.swim.Rule;
import io.gossip.swim.SwimStats.Counter;
import io.gossip.swim.kernel.Kernel;
import io.gossip.swim.view.CompactTrailEntry.Note;
import io.gossip.swim.view.Peer;
import io.gossip.swim.view.Suspicion;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether a member is declared dead now that its suspicion has run out, or how long that
 * has to wait: for input that may refute the suspicion, for the time after a pause of this node,
 * for the rate limit of deaths, or for the members that accuse this one, which probe it first.
 */
final class DeathChecks {

  private static final long DRAIN_RETRY = 20_000_000L;
  private static final long RATE_LIMIT_RETRY = 500_000_000L;
  private static final long RATE_LIMIT_PAUSE = 5_000_000_000L;
  private static final int MAX_FINAL_PROBES = 6;
  private static final long FINAL_PROBE_RETRY = 50_000_000L;
  private static final int FINAL_PROBE_TURNS = 8;

  /** The time for the final probe of an accuser, and for its result to spread. */
  private static final long ACCUSERS_FIRST = 1_000_000_000L;

  /** The same time when final probes last longer, because suspicions have proved wrong lately. */
  private static final long ACCUSERS_FIRST_IN_DOUBT = 2_500_000_000L;

  /** For how many isolation holds a final probe that reaches no relay is repeated. */
  private static final int HOLDS_WITHOUT_RELAYS = 4;

  private static final int MEMBERS_A_TURN = 8;
  private static final int MAX_TURNS_OF_OTHERS = 40;

  private final Kernel kernel;
  private final DeathRateLimit rateLimit;
  private long lastLimited = Long.MIN_VALUE / 2;

  DeathChecks(Kernel kernel) {
    this.kernel = kernel;
    this.rateLimit = new DeathRateLimit(kernel.config);
  }

  /**
   * Returns how long the death of the member has to wait; 0 if it need not.
   *
   * @param inputWaiting whether unread input may refute the suspicion
   * @param finalProbes the final probes that are under way
   * @param doubtful whether suspicions have proved wrong lately
   */
  long postponement(
      long now,
      Peer peer,
      Suspicion running,
      boolean inputWaiting,
      int finalProbes,
      boolean doubtful) {
    if (inputWaiting && kernel.config.has(Rule.DRAIN_FIRST)) {
      return putOff(now, peer, Note.INPUT_WAITING, DRAIN_RETRY);
    }
    if (kernel.isolation.graceUntil() > now) {
      return putOff(now, peer, Note.JUST_PAUSED, kernel.isolation.graceUntil() - now);
    }
    int members = kernel.list.activeCount();
    boolean alone = kernel.isolation.isConsideredAlone(now, members);
    if (!alone && running.waitsForAccusers(kernel.list.self().handle)) {
      int turns = Math.min(MAX_TURNS_OF_OTHERS, 1 + members / MEMBERS_A_TURN);
      long first = doubtful ? ACCUSERS_FIRST_IN_DOUBT : ACCUSERS_FIRST;
      return putOff(now, peer, Note.ACCUSERS_FIRST, first + turn(peer, turns));
    }
    if (!rateLimit.allows(now, members, finalProbes, alone)) {
      kernel.stats.add(Counter.VERDICTS_BRAKED);
      if (now - lastLimited > RATE_LIMIT_PAUSE) {
        kernel.health.add(1);
      }
      lastLimited = now;
      return putOff(now, peer, Note.TOO_MANY_DEATHS, RATE_LIMIT_RETRY);
    }
    return finalProbes < MAX_FINAL_PROBES
        ? 0
        : putOff(now, peer, Note.OTHER_FINAL_PROBES, turn(peer, FINAL_PROBE_TURNS));
  }

  private long putOff(long now, Peer peer, Note why, long nanos) {
    kernel.trails.putOff(now, peer, why, nanos);
    return nanos;
  }

  /**
   * Returns the reason why this node may be wrong about a member that did not answer the final
   * probe; {@code null} if there is none.
   */
  @Nullable Note reasonForDoubt(long now, Suspicion running, boolean wereRelaysSilent) {
    if (kernel.isolation.putsOffDeaths(now, kernel.list.activeCount())) {
      return Note.THIS_NODE_ISOLATED;
    } else if (kernel.isolation.graceUntil() > now) {
      return Note.JUST_PAUSED;
    }
    return needsAnotherFinalProbe(now, running, wereRelaysSilent) ? Note.IN_DOUBT : null;
  }

  /**
   * Returns whether a final probe that got no answer is to be repeated. It is if this node has
   * reason to doubt itself, and no other member confirms the only accuser. That ends after the time
   * for which this node would put off deaths if it heard no other member.
   *
   * <p>If not even a relay has answered, the probe says little about its target. Then it is
   * repeated for longer, and one confirmation is not enough: it may come from the same bad network.
   */
  private boolean needsAnotherFinalProbe(long now, Suspicion running, boolean wereRelaysSilent) {
    if (!kernel.health.isPoor()
        || kernel.isolation.isConsideredAlone(now, kernel.list.activeCount())) {
      return false;
    }
    long age = now - running.startedAt();
    long hold = kernel.config.deafHold().toNanos();
    if (wereRelaysSilent && !running.isConfirmed()) {
      return age / HOLDS_WITHOUT_RELAYS < hold;
    }
    return running.hasOneAccuser() && age < hold;
  }

  /**
   * Returns a delay that depends on this node and on the member. When many members have died, all
   * nodes would otherwise probe each of them at the same time. So each node takes them in another
   * order, and learns of most deaths from others before it is their turn.
   */
  private long turn(Peer peer, int turns) {
    long mixed =
        (peer.handle ^ Long.rotateLeft(kernel.list.self().handle, 32)) * 0x9E3779B97F4A7C15L;
    return FINAL_PROBE_RETRY * (1 + Long.remainderUnsigned(mixed >>> 32, turns));
  }

  /** Notes that this node has declared a member dead. */
  void deathDeclared(long now) {
    rateLimit.count(now);
  }
}
