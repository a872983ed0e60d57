package io.gossip.addon.registry.protocol;

import io.gossip.swim.SwimStats;
import io.gossip.swim.SwimStats.Drop;
import io.gossip.swim.TokenBucket;
import io.gossip.swim.view.Peer;
import io.gossip.swim.view.RecentKeys;
import java.util.function.BooleanSupplier;

/**
 * Limits the time that wrong signatures take, so that a member with the wrong key still answers
 * pings.
 */
final class ForgeryLimit {
  private static final int MOST_SENDERS = 1_024;
  private static final long MEMORY_NANOS = 60_000_000_000L;

  private final SwimStats stats;
  private final TokenBucket failures = new TokenBucket(64, 16);
  private final RecentKeys<Long> forgers = new RecentKeys<>(MOST_SENDERS, MEMORY_NANOS);

  ForgeryLimit(SwimStats stats) {
    this.stats = stats;
  }

  /** Makes a check, unless too many have failed and one of them was for this sender. */
  boolean passes(long now, Peer sender, BooleanSupplier check) {
    if (!failures.has(now, 1) && forgers.contains(now, sender.handle)) {
      stats.drop(Drop.UNCHECKED);
      return false;
    }
    if (check.getAsBoolean()) {
      return true;
    }
    failures.spend(now, 1);
    forgers.add(now, sender.handle);
    stats.drop(Drop.FORGED);
    return false;
  }
}
