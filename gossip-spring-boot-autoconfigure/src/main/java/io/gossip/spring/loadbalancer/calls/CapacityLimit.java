package io.gossip.spring.loadbalancer.calls;

import io.gossip.spring.loadbalancer.calls.Quarantine.Cause;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Notices that a service is at the limit of its capacity, as instances with a rate limit can be. A
 * quarantine then pushes the peers over their limits, and their quarantines push the first one over
 * it again, long after the peak has ended.
 *
 * <p>The sign is an instance that works again after its peers began to fail during its quarantine.
 * For a time after that, errors count only against an instance that serves nothing at all. That
 * ends when one instance alone fails many of its calls. Guarded by its service.
 */
final class CapacityLimit {

  /** After this time, the next quarantine is no relapse. */
  private static final long LASTS_NANOS = Duration.ofMinutes(1).toNanos();

  /** The instance that was missed may go on failing a little, and would overload its peers anew. */
  private static final long MISSED_NANOS = Duration.ofMinutes(5).toNanos();

  /** Longer than the second in which most rate limits count calls. */
  private static final long LEAST_OUTAGE_NANOS = Duration.ofSeconds(2).toNanos();

  /** Within this time, a limit that all share makes more than one instance fail. */
  private static final long ALONE_NANOS = Duration.ofSeconds(5).toNanos();

  /** An instance still fails alone while it has this many failures for each one of its peers. */
  private static final int WEIGHT_OF_PEERS = 5;

  /** An instance that fails a smaller share of its calls does less harm than its absence. */
  private static final double WORTH_AN_OVERLOAD = 0.4;

  private static final int MOST_LEAD = 5 * WEIGHT_OF_PEERS;

  private boolean wasReached;
  private long reachedAt;
  private @Nullable InstanceCalls missed;
  private @Nullable InstanceCalls failsMost;
  private int lead;
  private long failedAt;

  /** The failures of that instance over several seconds, because a few may cluster by chance. */
  private int failures;

  private long countedSince;
  private long callsBefore;

  void callFailed(long now, InstanceCalls instance) {
    lead = instance.equals(failsMost) ? Math.min(lead + 1, MOST_LEAD) : lead - WEIGHT_OF_PEERS;
    if (lead <= 0 || now - failedAt >= ALONE_NANOS) {
      failsMost = instance;
      lead = 1;
      countAnew(now, instance);
    }
    failedAt = now;
    failures += instance.equals(failsMost) ? 1 : 0;
    if (instance.equals(failsMost) && now - countedSince >= ALONE_NANOS) {
      boolean failsMany =
          failures >= WORTH_AN_OVERLOAD * (double) (instance.busyness.calls - callsBefore);
      wasReached &= !failsMany || now - reachedAt < LEAST_OUTAGE_NANOS;
      countAnew(now, instance);
    }
  }

  private void countAnew(long now, InstanceCalls instance) {
    countedSince = now;
    callsBefore = instance.busyness.calls;
    failures = 0;
  }

  /**
   * Lets instances in quarantine be tried early if the failures have risen at most of their peers.
   */
  void review(long now, List<InstanceCalls> instances) {
    int called = 0;
    int strained = 0;
    for (InstanceCalls each : instances) {
      if (!each.quarantine.isOn()) {
        called++;
        strained += each.failures.share.hasRisen() ? 1 : 0;
      }
    }
    if (2 * strained > called) {
      for (InstanceCalls each : instances) {
        if (each.quarantine.cause == Cause.FAILURES) {
          each.quarantine.hurry(now);
        }
      }
    }
  }

  /** Notes that an instance has begun to fail while these may be in quarantine. */
  void peerFails(List<InstanceCalls> instances) {
    for (InstanceCalls each : instances) {
      each.quarantine.havePeersFailed |=
          each.quarantine.cause == Cause.FAILURES && !each.quarantine.hasFailedATrial;
    }
  }

  /** Notes that an instance has passed its trials. */
  void released(long now, InstanceCalls instance) {
    if (instance.quarantine.havePeersFailed) {
      wasReached = true;
      reachedAt = now;
      missed = instance;
    }
  }

  /** Returns whether the errors of an instance may only mean that it gets too many calls. */
  boolean excuses(long now, InstanceCalls instance) {
    return wasReached
        && now - reachedAt < (instance.equals(missed) ? MISSED_NANOS : LASTS_NANOS)
        && instance.outageNanos() < LEAST_OUTAGE_NANOS;
  }
}
