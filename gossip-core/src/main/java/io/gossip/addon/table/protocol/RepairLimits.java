package io.gossip.addon.table.protocol;

import io.gossip.swim.TokenBucket;
import io.gossip.swim.view.Peer;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Limits the repairs of a table. Roots may differ for good, as with different authority keys. No
 * single member can use these limits to keep this node from asking others.
 */
final class RepairLimits {
  private static final long PAUSE_NANOS = 5_000_000_000L;
  private static final int MOST_PAUSES = 12;
  private static final int MOST_REMEMBERED = 16;

  /** The repairs from tables with one root. */
  private record Tried(Peer last, boolean withSeveral, int count, long at) {}

  private final Map<Long, Tried> byRoot = new LinkedHashMap<>();
  private final TokenBucket repairs = new TokenBucket(4, 2);
  private @Nullable Peer lastAsked;

  /** Returns whether a repair may begin, and counts it if so. */
  boolean take(long now, Peer member, long root) {
    Tried tried = byRoot.get(root);
    boolean isInVain =
        tried != null
            && (tried.withSeveral || tried.last == member)
            && now - tried.at < PAUSE_NANOS * tried.count;
    if (isInVain || !repairs.has(now, member == lastAsked ? 3 : 1)) {
      return false;
    }
    repairs.spend(now, 1);
    lastAsked = member;
    return true;
  }

  /** Notes that this node has gone through a table, and still has another root. */
  void endedUnequal(long now, Peer member, long root) {
    Tried before = byRoot.remove(root);
    byRoot.put(
        root,
        before == null
            ? new Tried(member, false, 1, now)
            : new Tried(
                member,
                before.withSeveral || before.last != member,
                Math.min(MOST_PAUSES, before.count + 1),
                now));
    if (byRoot.size() > MOST_REMEMBERED) {
      byRoot.remove(byRoot.keySet().iterator().next());
    }
  }
}
