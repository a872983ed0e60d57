package io.gossip.spring.loadbalancer.calls;

import io.gossip.membership.Identity;
import io.gossip.spring.loadbalancer.calls.Call.End;
import java.time.Duration;
import java.util.Set;

/**
 * Notices that the caller's zone has more slow or failed calls than other zones. A {@link
 * PeerComparison} cannot: the zone's instances get worse together, the others get no calls, and the
 * times of a growing queue soon look usual.
 *
 * <p>The other zones are assumed to be as good as this one has been at its best. The first calls
 * that spill over are a sample that corrects this. Later ones are not, because they may overload
 * those zones too. Guarded by its service, except for {@link #isWorse}.
 */
final class ZoneComparison {

  /** The answers from which an average time is known. */
  private static final int ANSWERS = 20;

  /** The calls of a sample. A verdict holds for at least as many. */
  private static final int SAMPLE = 100;

  private static final long HOLDS_NANOS = Duration.ofSeconds(10).toNanos();
  private static final long SAMPLE_AGAIN_NANOS = Duration.ofMinutes(1).toNanos();

  /** A longer call is taken for a long poll or a stream. A queue shows in shorter ones first. */
  private static final long LONG_POLL_NANOS = Duration.ofSeconds(10).toNanos();

  /** After more calls in a row the other zones carry the whole load, which is no fair sample. */
  private static final int MOST_FAR_IN_A_ROW = 5;

  /** If other zones have this share of slow calls, the service has become slower. */
  private static final double MOST = 0.6;

  /** Many services have slow operations from the start, which must not move their calls. */
  private static final double ASSUMED_SLOW = 0.5;

  private final CallRules rules;
  private final RecentTime nearTime = new RecentTime(2 * ANSWERS);
  private final RecentTime farTime = new RecentTime(ANSWERS);
  private final ZoneShares failed = new ZoneShares(0);
  private final ZoneCapacity capacity = new ZoneCapacity();
  private ZoneShares slow = new ZoneShares(ASSUMED_SLOW);
  private Set<Identity> zone = Set.of();
  private double bestNanos = Double.POSITIVE_INFINITY;
  private long nearAnswers;
  private long farInARow;
  private long sampledAt;
  private int sampled;
  private long verdictAt;
  private long callsSinceVerdict;
  private volatile boolean isWorse;

  ZoneComparison(CallRules rules) {
    this.rules = rules;
  }

  void setZone(Set<Identity> instances) {
    zone = instances;
  }

  boolean isWorse() {
    return isWorse;
  }

  void callBegan(Call call) {
    if (call.isOfSession) {
      return;
    }
    if (!isWorse) {
      if (zone.contains(call.instance.identity) && capacity.isReachedBy(call)) {
        judgeWorse(call.since);
      }
      return;
    }
    if (zone.contains(call.instance.identity)) {
      farInARow = 0;
    } else if (++farInARow <= MOST_FAR_IN_A_ROW && sampled < SAMPLE) {
      sampled++;
      call.samplesOtherZones = true;
    }
    isWorse = ++callsSinceVerdict < SAMPLE || call.since - verdictAt < HOLDS_NANOS;
  }

  void callEnded(long now, Call call, End end) {
    if (zone.isEmpty() || call.isOfSession) {
      return;
    }
    double took = (double) (now - call.since);
    boolean isSlow =
        rules.overload()
            && took > 2 * bestNanos + InstanceCalls.BRIEF_NANOS
            && took < LONG_POLL_NANOS;
    boolean hasFailed = rules.errors() && (end == End.FAILED || end == End.BROKEN);
    if (call.samplesOtherZones) {
      failed.countFar(hasFailed);
      slow.countFar(isSlow);
      measureFar(took, end);
    } else if (zone.contains(call.instance.identity)) {
      boolean failsMore = failed.countNear(hasFailed);
      capacity.count(call, isSlow || hasFailed);
      if (slow.countNear(isSlow && call.company > 0) || failsMore) {
        capacity.learn();
        judgeWorse(now);
      } else if (!hasFailed && !hasQueued(took) && capacity.isDisprovedBy(call)) {
        isWorse = false;
      }
      measureNear(took, end);
    }
  }

  /** Returns whether a call is at least half way to a slow one. */
  private boolean hasQueued(double took) {
    return rules.overload()
        && 2 * took > 3 * bestNanos + InstanceCalls.BRIEF_NANOS
        && took < LONG_POLL_NANOS;
  }

  private void measureFar(double took, End end) {
    if (end == End.ANSWERED) {
      farTime.add(took);
      if (slow.farShare() >= MOST) {
        bestNanos = farTime.nanos();
        slow = new ZoneShares(ASSUMED_SLOW);
      }
    }
  }

  private void measureNear(double took, End end) {
    if (end == End.ANSWERED) {
      nearTime.add(took);
      if (++nearAnswers >= ANSWERS && !isWorse) {
        bestNanos = Math.min(bestNanos, nearTime.nanos());
      }
    }
  }

  private void judgeWorse(long now) {
    if (sampled == 0 || now - sampledAt >= SAMPLE_AGAIN_NANOS) {
      sampledAt = now;
      sampled = 0;
      failed.beginSample();
      slow.beginSample();
    }
    isWorse = true;
    verdictAt = now;
    callsSinceVerdict = 0;
  }
}
