package io.gossip.addon.registry.protocol;

import io.gossip.swim.extension.ExtensionHost;
import io.gossip.swim.kernel.Kernel;
import io.gossip.wire.LeaseEntry;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The work of a keeper: it lets silent leases expire, and refutes the expiry of those that it has
 * heard of.
 */
final class LeaseTimes {
  /**
   * Keepers hear of a renewal at slightly different times, and must not contradict each other for
   * that.
   */
  private static final int MARGIN_SECONDS = 2;

  /**
   * For this time, a process that is found alive needs no renewal. Then another one may have its
   * address.
   */
  private static final int DOUBT_SECONDS = 900;

  /** Well below one of three zones. Eureka's self-preservation begins at the same share. */
  private static final int MANY_PERCENT = 15;

  private static final int LOOK_AGAIN_SECONDS = 5;
  private static final long SECOND = 1_000_000_000L;

  private static final class Times {
    LeaseRow row;

    /** The second of the last registration or renewal. */
    long renewedAt;

    /** The same, or of a later refutation or finding. */
    long extendedAt;

    long nextLookAt;
    boolean wasRenewed;

    /** In the time of the engine, because it must also pass while this process stands still. */
    long refutesUntil = Long.MIN_VALUE;

    Times(LeaseRow row, long second) {
      this.row = row;
      this.renewedAt = second;
      this.extendedAt = second;
    }
  }

  private final Kernel kernel;
  private final LeaseTable table;
  private final LeaseWriter writer;
  private final Keepers keepers;
  private final RenewalReports reports;
  private final Map<Long, Times> byKey = new LinkedHashMap<>();
  private boolean hasSignedAgain;

  LeaseTimes(ExtensionHost host, LeaseTable table, LeaseLinks links, LeaseWriter writer) {
    this.kernel = host.kernel();
    this.table = table;
    this.writer = writer;
    this.keepers = new Keepers(host.kernel(), links);
    this.reports = new RenewalReports(host, keepers);
    table
        .listed()
        .forEach(row -> byKey.put(LeaseEntry.hashOfKey(row.key()), new Times(row, table.second())));
  }

  void changed(long now, String key, @Nullable LeaseRow row) {
    if (row == null) {
      byKey.remove(LeaseEntry.hashOfKey(key));
      return;
    }
    Times times =
        byKey.computeIfAbsent(LeaseEntry.hashOfKey(key), any -> new Times(row, table.second()));
    if (row.entry.isInForce() && row.entry.winsAgainst(times.row.entry)) {
      times.extendedAt = table.second();
      times.renewedAt = row.entry.revision() == 0 ? table.second() : times.renewedAt;
    }
    times.row = row;
    refuteIfWrong(now, times);
  }

  /** Handles a renewal at this node. */
  void renewedHere(long now, String key) {
    long hash = LeaseEntry.hashOfKey(key);
    renewed(now, hash);
    reports.add(now, hash);
  }

  void renewed(long now, long key) {
    Times times = byKey.get(key);
    if (times != null) {
      times.renewedAt = table.second();
      times.wasRenewed = true;
      foundAlive(now, key);
    }
  }

  void foundAlive(long now, long key) {
    Times times = byKey.get(key);
    if (times != null) {
      times.extendedAt = table.second();
      times.refutesUntil = now + times.row.entry.seconds() * SECOND;
      refuteIfWrong(now, times);
    }
  }

  /**
   * Does the work of a second, and returns the leases whose processes the application should look
   * for.
   */
  List<LeaseRow> tick(long now) {
    long second = table.second();
    keepers.look(now, second, DOUBT_SECONDS);
    if (!hasSignedAgain && table.heldSeconds() > 0) {
      hasSignedAgain = true;
      writer.signAgain();
    }
    if (!keepers.timers().contains(kernel.list.self())) {
      for (Times each : byKey.values()) { // it gets no reports, so silence tells it nothing
        each.renewedAt = second;
        each.extendedAt = second;
      }
      return List.of();
    }
    boolean areManyLate = areManyLate();
    List<LeaseRow> doubted = new ArrayList<>();
    for (Times each : byKey.values()) {
      LeaseEntry entry = each.row.entry;
      long overdue = second - each.extendedAt - entry.seconds();
      if (overdue >= 0
          && second >= each.nextLookAt
          && second - each.renewedAt < entry.seconds() + DOUBT_SECONDS
          && (areManyLate
              || isUnheardSinceStart(each)
              || keepers.hasLostOneSince(each.renewedAt))) {
        doubted.add(each.row);
        each.nextLookAt = second + LOOK_AGAIN_SECONDS;
      }
      if (overdue >= MARGIN_SECONDS && entry.isInForce()) {
        writer.revise(entry);
      }
    }
    return List.copyOf(doubted);
  }

  /** A keeper that starts during a cut has never seen those beyond it. */
  private boolean isUnheardSinceStart(Times times) {
    return !times.wasRenewed && times.row.entry.stamp() < kernel.list.self().member.generation();
  }

  /** Then the way to the keepers is more likely to be broken than the processes are. */
  private boolean areManyLate() {
    long late =
        byKey.values().stream()
            .filter(each -> table.second() - each.renewedAt > each.row.entry.seconds() / 2)
            .count();
    return late > Math.max(1, byKey.size() * MANY_PERCENT / 100);
  }

  private void refuteIfWrong(long now, Times times) {
    if (times.row.entry.isExpired() && now < times.refutesUntil) {
      writer.revise(times.row.entry);
    }
  }
}
