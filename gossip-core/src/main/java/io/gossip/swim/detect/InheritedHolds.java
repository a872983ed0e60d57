package io.gossip.swim.detect;

import io.gossip.swim.kernel.Kernel;
import io.gossip.swim.view.Zone;
import io.gossip.swim.view.Zones;
import io.gossip.wire.UnreachableZone;

/**
 * Takes over the holds of other members, if they began before this node started. This node would
 * otherwise call the members of a lost zone, list them for minutes after all others have removed
 * them, and pass them on to the next joiner.
 */
final class InheritedHolds {
  private final long wholeHold;
  private final Zones zones;
  private final PartitionHold hold;
  private long startedAt;

  InheritedHolds(Kernel kernel, PartitionHold hold) {
    this.wholeHold = kernel.config.partitionHold().toNanos();
    this.zones = kernel.list.zones();
    this.hold = hold;
  }

  void start(long now) {
    startedAt = now;
  }

  /** Handles the news of another member that a zone is cut off from it. */
  void told(long now, UnreachableZone news) {
    long left = news.holdMillis() * 1_000_000;
    if (now - startedAt >= wholeHold - left) {
      return; // this node has seen the cut begin, and judges for itself
    }
    Zone named = zones.named(news.name());
    if (named != null && named.members == news.suspects()) {
      hold.presumeUnreachable(now, named, now + left);
    }
    for (Zone zone : zones.all()) {
      if (zone.state == Zone.State.HELD && overlap(zone.name, news.name())) {
        zone.holdEnds = Math.min(zone.holdEnds, now + left);
      }
    }
  }

  /** Returns whether these are the same zone, or a region and one of its zones. */
  private static boolean overlap(String one, String other) {
    return one.equals(other) || one.startsWith(other + "/") || other.startsWith(one + "/");
  }
}
