package io.gossip.swim.suspicion;

import io.gossip.swim.SwimConfig;
import io.gossip.swim.members.Zone;
import io.gossip.wire.Limits;
import io.gossip.wire.UnreachableZone;
import java.util.ArrayList;
import java.util.List;

/**
 * The holds that were running at a seed when this node joined. If this node finds the same zone cut
 * off, its hold ends with theirs. Otherwise it would list the members of that zone for minutes
 * after all others have removed them, and pass them on to the next joiner.
 */
final class InheritedHolds {

  /** A joiner finds the cut within this time, even if it first has to fetch the members. */
  private static final int VALID_INTERVALS = 60;

  private record Hold(String zone, long ends, long validUntil) {

    /** Returns whether this is about the zone, its region, or one of its zones. */
    boolean concerns(Zone other) {
      return zone.equals(other.name)
          || zone.startsWith(other.name + "/")
          || other.name.startsWith(zone + "/");
    }
  }

  private final long validity;
  private final long wholeHold;
  private final List<Hold> holds = new ArrayList<>();

  InheritedHolds(SwimConfig config) {
    this.validity = VALID_INTERVALS * config.probeInterval().toNanos();
    this.wholeHold = config.partitionHold().toNanos();
  }

  void add(long now, UnreachableZone told) {
    holds.removeIf(hold -> hold.validUntil <= now || hold.zone.equals(told.name()));
    if (holds.size() < Limits.UNREACHABLE_ZONES) {
      long left = Math.min(wholeHold, told.holdMillis() * 1_000_000);
      holds.add(new Hold(told.name(), now + left, now + validity));
    }
  }

  /** Returns when a hold of the zone ends that begins now. */
  long endOfHold(long now, Zone zone) {
    return holds.stream()
        .filter(hold -> now < hold.validUntil && hold.concerns(zone))
        .mapToLong(hold -> Math.max(now, hold.ends))
        .max()
        .orElse(now + wholeHold);
  }

  /** Notes that the zone answers, so that its next cut is another one. */
  void forget(Zone zone) {
    holds.removeIf(hold -> hold.zone.equals(zone.name) || zone.name.startsWith(hold.zone + "/"));
  }
}
