package io.gossip.crypto;

import java.util.List;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/**
 * The sessions of other members that have sent authentic packets.
 *
 * <p>A <em>known</em> session has sealed a packet for a current session of this member. A
 * <em>greeted</em> session has only been answered with a HELLO. Any host can repeat the recorded
 * packets that cause such an answer, so the greeted sessions have a small table of their own and
 * evict only each other.
 */
final class PeerSessions {

  private final LruTable<Session, PeerSession> known;
  private final LruTable<Session, PeerSession> greeted;

  private long knownEvicted;
  private long greetedEvicted;

  PeerSessions(PacketLimits limits) {
    this.known = new LruTable<>(limits.senders());
    this.greeted = new LruTable<>(limits.greeted());
  }

  /**
   * Returns the sender with that session, known or greeted. This does not change the order of
   * eviction.
   */
  @Nullable PeerSession find(Session session) {
    PeerSession sender = known.peek(session);
    return sender == null ? greeted.peek(session) : sender;
  }

  /** Adds a sender to the known sessions. */
  void addKnown(PeerSession sender) {
    if (known.use(sender.session) == null) {
      greeted.remove(sender.session);
      PeerSession evicted = known.put(sender.session, sender);
      if (evicted != null) {
        knownEvicted++;
        evicted.subkey.wipe();
      }
    }
  }

  /** Adds a sender to the greeted sessions, unless it is known. */
  void addGreeted(PeerSession sender) {
    if (known.use(sender.session) == null && greeted.use(sender.session) == null) {
      PeerSession evicted = greeted.put(sender.session, sender);
      if (evicted != null) {
        greetedEvicted++;
        evicted.subkey.wipe();
      }
    }
  }

  /** Forgets the sessions that use one of those keys. */
  void forget(IntPredicate keyId) {
    for (LruTable<Session, PeerSession> table : List.of(known, greeted)) {
      table.removeIf(sender -> {
        boolean forgotten = keyId.test(sender.keyId);
        if (forgotten) {
          sender.subkey.wipe();
        }
        return forgotten;
      });
    }
  }

  int knownCount() {
    return known.size();
  }

  int greetedCount() {
    return greeted.size();
  }

  long knownEvicted() {
    return knownEvicted;
  }

  long greetedEvicted() {
    return greetedEvicted;
  }
}
