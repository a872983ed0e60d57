package io.gossip.swim.detect;

import io.gossip.swim.Rule;
import io.gossip.swim.SwimConfig;
import java.util.ArrayDeque;
import java.util.Deque;

/**
 * Limits the deaths that this node declares by itself. When many are due at once, it is more likely
 * that this node is at fault than that all these members died.
 */
final class DeathRateLimit {

  private static final int MIN_DEATHS = 2;

  /**
   * The deaths that are always allowed once this node has heard no other member for longer than it
   * puts off deaths. They are enough for a small cluster.
   */
  private static final int MIN_DEATHS_ALONE = 8;

  private final boolean isEnabled;
  private final double share;
  private final long window;
  private final Deque<Long> declared = new ArrayDeque<>();

  DeathRateLimit(SwimConfig config) {
    this.isEnabled = config.has(Rule.STORM_BRAKE);
    this.share = config.deathShare();
    this.window = 5 * config.probeInterval().toNanos();
  }

  /**
   * Returns whether another death may be declared in a cluster of this many active members.
   *
   * @param pending deaths that may be declared at any moment
   * @param alone whether this node has heard no other member for longer than it puts off deaths
   */
  boolean allows(long now, int members, int pending, boolean alone) {
    while (!declared.isEmpty() && now - declared.peekFirst() >= window) {
      declared.removeFirst();
    }
    int least = alone ? MIN_DEATHS_ALONE : MIN_DEATHS;
    return !isEnabled || declared.size() + pending < Math.max(least, Math.ceil(share * members));
  }

  void count(long now) {
    declared.addLast(now);
  }
}
