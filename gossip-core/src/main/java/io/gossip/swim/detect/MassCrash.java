package io.gossip.swim.detect;

import io.gossip.swim.SwimConfig;
import io.gossip.swim.view.Peer;
import java.util.LinkedHashSet;
import java.util.Set;

/**
 * Notices that many processes have been killed at once: three members have closed their watch links
 * with this node together, and refuse connections. A firewall closes no links. So further refusals
 * show crashes too, also those of members that only other victims have watched.
 */
final class MassCrash {
  private static final int CLOSED_LINKS = 3;
  private static final int TOGETHER_INTERVALS = 3;

  /** It is over when this node has found no crash for this many probe intervals. */
  private static final int QUIET_INTERVALS = 5;

  private final long interval;

  /** The latest members that have closed a link and refused a connection. */
  private final Set<Peer> ended = new LinkedHashSet<>();

  private long end = Long.MIN_VALUE;

  MassCrash(SwimConfig config) {
    this.interval = config.probeInterval().toNanos();
  }

  boolean isOn(long now) {
    return now < end;
  }

  /** Notes that the host of a member has refused a connection. */
  void refused(long now, Peer peer) {
    ended.add(peer);
    ended.removeIf(each -> !each.hasClosedLinkSince(now - TOGETHER_INTERVALS * interval));
    if (ended.size() >= CLOSED_LINKS) {
      ended.clear();
      end = now + QUIET_INTERVALS * interval;
    }
  }

  /** Notes that this node has found the crash of one more member. */
  void crashFound(long now) {
    if (isOn(now)) {
      end = now + QUIET_INTERVALS * interval;
    }
  }
}
