package io.gossip.crypto;

import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/**
 * The sessions of other members that have sent authentic packets, and the ciphers for their next
 * packets.
 *
 * <p>A <em>known</em> session has sealed a packet for a current session of this member. A
 * <em>greeted</em> session has only been answered with a HELLO. Any host can repeat the recorded
 * packets that cause such an answer, so the greeted sessions have a small table of their own and
 * evict only each other.
 */
final class PeerSessions {

  private final LruTable<Session, PeerSession> known;
  private final LruTable<Session, PeerSession> greeted;

  /** The known sessions that have a cipher of their own. */
  private final LruTable<Session, PeerSession> ready;

  /**
   * The cipher for all other sessions: a forged packet must not take a cipher from a real sender.
   */
  private Gcm spare = new Gcm();

  private final int ciphers;
  private long knownEvicted;
  private long greetedEvicted;

  PeerSessions(PacketLimits limits) {
    this.known = new LruTable<>(limits.senders());
    this.greeted = new LruTable<>(limits.greeted());
    this.ready = new LruTable<>(limits.ciphers());
    this.ciphers = limits.ciphers();
  }

  /**
   * Returns the sender with that session, known or greeted. This does not change the order of
   * eviction.
   */
  @Nullable PeerSession find(Session session) {
    PeerSession sender = known.peek(session);
    return sender == null ? greeted.peek(session) : sender;
  }

  /**
   * Opens a packet of a sender, which may be in neither table yet.
   *
   * @return the number of bytes written to {@code plain}, or -1 if the tag is invalid
   */
  int open(PeerSession sender, long counter, byte[] buffer, int length, byte[] plain) {
    Gcm gcm = sender.gcm == null ? spare : sender.gcm;
    int headerLength = SealedLayout.HEADER_BYTES;
    return gcm.open(sender.subkey, counter, buffer, headerLength, length - headerLength, plain);
  }

  /**
   * Adds a sender to the known sessions. The packet that was opened last must be one of its
   * packets.
   */
  void addKnown(PeerSession sender) {
    if (known.use(sender.session) == null) {
      greeted.remove(sender.session);
      PeerSession evicted = known.put(sender.session, sender);
      if (evicted != null) {
        knownEvicted++;
        release(evicted);
      }
    }
    makeReady(sender);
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
    known.removeIf(sender -> {
      boolean forgotten = keyId.test(sender.keyId);
      if (forgotten) {
        release(sender);
      }
      return forgotten;
    });
    greeted.removeIf(sender -> {
      boolean forgotten = keyId.test(sender.keyId);
      if (forgotten) {
        sender.subkey.wipe();
      }
      return forgotten;
    });
    // The spare cipher may hold one of those keys.
    spare = new Gcm();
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

  /**
   * Gives the sender a cipher of its own: the spare one, which has just been set up for this
   * sender.
   */
  private void makeReady(PeerSession sender) {
    if (sender.gcm != null) {
      ready.use(sender.session);
      return;
    }
    boolean full = ready.size() == ciphers;
    PeerSession evicted = ready.put(sender.session, sender);
    sender.gcm = spare;
    if (full && evicted != null && evicted.gcm != null) {
      spare = evicted.gcm;
      evicted.gcm = null;
    } else {
      spare = new Gcm();
    }
  }

  private void release(PeerSession sender) {
    ready.remove(sender.session);
    sender.gcm = null;
    sender.subkey.wipe();
  }
}
