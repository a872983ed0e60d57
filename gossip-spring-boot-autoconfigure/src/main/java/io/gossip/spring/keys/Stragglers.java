package io.gossip.spring.keys;

import io.gossip.crypto.Key;
import io.gossip.crypto.Keyring;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.IntToLongFunction;
import java.util.function.Predicate;

/**
 * Notices processes that have missed a change of keys, because they were paused, cut off or still
 * starting. They are no members, so they show only as traffic with a former primary key that no
 * member uses any more. While the members have gone back to the old key, a process with only the
 * new one shows in the same way. Not thread-safe.
 */
final class Stragglers {

  /** After this time, no packet is on its way that a member has encrypted before its change. */
  private static final long QUIET_NANOS = TimeUnit.SECONDS.toNanos(5);

  /** A node that cannot join tries again within this time. */
  private static final long RETURN_NANOS = TimeUnit.MINUTES.toNanos(1);

  private static final class FormerKey {
    long usedByMemberAt;
    long uses;
    boolean wasHeard;
    long heardAt;
  }

  private final IntToLongFunction uses;
  private final Map<Integer, FormerKey> former = new HashMap<>();

  /** Takes the count of the traffic that has come with a key, by its id. */
  Stragglers(IntToLongFunction uses) {
    this.uses = uses;
  }

  /** Looks at the traffic since the last call. */
  void observe(Keyring ring, Predicate<Key> isUsedByMember, long now) {
    former.keySet().retainAll(ring.ids());
    former.computeIfAbsent(ring.primary().id(), any -> new FormerKey());
    for (Key key : ring.keys()) {
      FormerKey seen = former.get(key.id());
      if (seen != null) {
        long count = uses.applyAsLong(key.id());
        if (isUsedByMember.test(key)) {
          seen.usedByMemberAt = now;
        } else if (count > seen.uses && now - seen.usedByMemberAt >= QUIET_NANOS) {
          seen.wasHeard = true;
          seen.heardAt = now;
        }
        seen.uses = count;
      }
    }
  }

  /** Notes that a member lacks the new key. From now on the change waits for that member. */
  void haveJoined() {
    former.values().forEach(seen -> seen.wasHeard = false);
  }

  /** Returns whether a process may be about to join with this key. */
  boolean need(Key key, long now) {
    FormerKey seen = former.get(key.id());
    return seen != null && seen.wasHeard && now - seen.heardAt < RETURN_NANOS;
  }
}
