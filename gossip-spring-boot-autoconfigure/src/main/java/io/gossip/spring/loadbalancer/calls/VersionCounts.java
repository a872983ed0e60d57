package io.gossip.spring.loadbalancer.calls;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Counts the calls to each version of one service. Guarded by the service. */
final class VersionCounts {

  /** Beyond this number, the version that was not called for the longest time is dropped. */
  private static final int MAX_VERSIONS = 64;

  private static final int SLOTS = 12;
  private static final long SLOT_NANOS = Duration.ofMinutes(1).toNanos() / SLOTS;

  private record Version(@Nullable String name, @Nullable String lane) {}

  private static final class Sum {
    long calls;
    long failures;
    long answers;
    double nanos;
    long maxNanos;

    void add(Sum other) {
      calls += other.calls;
      failures += other.failures;
      answers += other.answers;
      nanos += other.nanos;
      maxNanos = Math.max(maxNanos, other.maxNanos);
    }

    VersionCalls.Figures figures() {
      return answers == 0
          ? new VersionCalls.Figures(calls, failures, null, null)
          : new VersionCalls.Figures(
              calls, failures, millis(nanos / (double) answers), millis((double) maxNanos));
    }

    private static double millis(double nanos) {
      return Math.rint(nanos / 1e4) / 100;
    }
  }

  /** The sums of the last slots of time by their number, and that of all earlier ones. */
  private static final class History {
    final TreeMap<Long, Sum> slots = new TreeMap<>();
    final Sum earlier = new Sum();
    Sum present = new Sum();
    long presentSlot = Long.MIN_VALUE;

    void addLastMinute(long now, Sum sum) {
      slots.tailMap(slot(now) - SLOTS, false).values().forEach(sum::add);
    }

    Sum at(long slot) {
      if (slot > presentSlot) {
        presentSlot = slot;
        present = new Sum();
        slots.put(slot, present);
        if (slots.size() > SLOTS) {
          earlier.add(slots.pollFirstEntry().getValue());
        }
      }
      return present;
    }
  }

  private final Map<Version, History> versions = new HashMap<>();

  /**
   * Counts a call that has ended.
   *
   * @param tookNanos negative if it has no answer
   */
  void count(long now, CallLabel label, long tookNanos) {
    Sum sum = sum(now, label);
    sum.calls++;
    if (tookNanos >= 0) {
      sum.answers++;
      sum.nanos += (double) tookNanos;
      sum.maxNanos = Math.max(sum.maxNanos, tookNanos);
    }
  }

  /** Counts the failure of a call that is counted already. */
  void countFailure(long now, CallLabel label) {
    sum(now, label).failures++;
  }

  List<VersionCalls> describe(long now) {
    List<VersionCalls> all = new ArrayList<>();
    versions.forEach((version, history) -> {
      Sum total = new Sum();
      total.add(history.earlier);
      history.slots.values().forEach(total::add);
      Sum recent = new Sum();
      history.addLastMinute(now, recent);
      all.add(new VersionCalls(version.name, version.lane, total.figures(), recent.figures()));
    });
    return all;
  }

  VersionCalls.Figures lastMinute(long now) {
    Sum sum = new Sum();
    versions.forEach((version, history) -> {
      if (version.lane == null) {
        history.addLastMinute(now, sum);
      }
    });
    return sum.figures();
  }

  private Sum sum(long now, CallLabel label) {
    Version version = new Version(label.version(), label.lane());
    History history = versions.get(version);
    if (history == null) {
      if (versions.size() >= MAX_VERSIONS) {
        versions
            .values()
            .remove(
                Collections.min(
                    versions.values(), Comparator.comparingLong(each -> each.presentSlot)));
      }
      history = new History();
      versions.put(version, history);
    }
    return history.at(slot(now));
  }

  private static long slot(long now) {
    return Math.floorDiv(now, SLOT_NANOS);
  }
}
