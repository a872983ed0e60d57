package io.gossip.crypto;

import io.gossip.crypto.OpenResult.Outcome;
import java.net.SocketAddress;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.random.RandomGenerator;

/**
 * Seals the datagrams that a member sends, and opens those that it receives, with AES-256-GCM. It
 * opens a datagram only if a holder of the key has sealed it for a current session of this member,
 * and only once. Not thread-safe.
 *
 * <p>A packet names the session of its receiver, and every process starts a new session. A sender
 * that does not know this session sends the packet nevertheless. The receiver does not deliver it,
 * but answers with its session, and the sender seals the packet again. The results of {@link #open}
 * contain these answers and repeated packets, and the caller sends them.
 *
 * <p>All calls take the time from the same clock, in nanoseconds, which must not run backwards.
 * Addresses are compared with {@code equals}, so they should all be resolved.
 */
public final class PacketCipher {

  /** The number of bytes by which a sealed datagram is longer than its message. */
  public static final int OVERHEAD = SealedLayout.OVERHEAD;

  /** The length of the longest message that can be sealed. */
  public static final int MAX_PLAIN_BYTES = SealedLayout.MAX_BYTES - OVERHEAD;

  /** The time after a change of session in which packets to the old session are still accepted. */
  static final long GRACE_NANOS = 10_000_000_000L;

  /** The time for which a packet is kept in case it must be sent again. */
  static final long KEPT_NANOS = 1_000_000_000L;

  /** The time for which a session is still used after a sender to it had to be forgotten. */
  static final long RENEWAL_DELAY_NANOS = 60_000_000_000L;

  /** The least time between two HELLOs to the same session. */
  static final long HELLO_INTERVAL_NANOS = 20_000_000L;

  private static final ByteBuffer NO_BYTES = ByteBuffer.allocate(0);

  private final Sealer sealer;
  private final PeerSessions senders;
  private final SessionAddresses addresses;
  private final Rejections rejections = new Rejections();
  private RingKeys keys;

  /** The ids of keys that have been removed from the ring. */
  private final Set<Integer> retired = new LinkedHashSet<>();

  private Gcm gcm = new Gcm();

  // They grow with the datagrams.
  private ByteBuffer reader = ByteBuffer.allocate(OVERHEAD);
  private byte[] plain = {};
  private final OpenResult nothing = OpenResult.of(Outcome.NOTHING, NO_BYTES);

  private long delivered;
  private long hellosSent;
  private long hellosHeard;
  private long resent;

  /** Whether the replay window of a sender to this session has been lost. */
  private boolean windowLost;

  private long windowLostAt;

  /**
   * Creates a cipher and its first session.
   *
   * @param ring the keys to seal with and to accept
   * @param cluster name of the only cluster whose packets are opened
   * @param random the source of random sessions. Outside of tests it must be a {@code
   *     SecureRandom}: if a session occurs twice with the same key, the contents of both can be
   *     read by others
   * @param limits the sizes of the tables and of a session
   */
  public PacketCipher(Keyring ring, String cluster, RandomGenerator random, PacketLimits limits) {
    this.keys = new RingKeys(ring, cluster);
    this.senders = new PeerSessions(limits);
    this.addresses = new SessionAddresses(limits);
    this.sealer = new Sealer(keys, random, limits.sessionPackets());
  }

  /** Returns whether the bytes begin like a sealed datagram. Does not change the buffer. */
  public static boolean isSealed(ByteBuffer datagram) {
    int at = datagram.position();
    return datagram.remaining() >= 2
        && datagram.get(at) == (byte) (SealedLayout.MAGIC >> 8)
        && datagram.get(at + 1) == (byte) SealedLayout.MAGIC;
  }

  /**
   * Returns whether a datagram names a current session of this member. Only hosts that have
   * received a packet from this member, or have read one on the network, can know the session. The
   * datagram may still be forged. Does not change the buffer.
   */
  public boolean namesCurrentSession(ByteBuffer datagram, long now) {
    int at = datagram.position() + SealedLayout.RECEIVER_AT;
    if (datagram.remaining() < OVERHEAD) {
      return false;
    }
    long receiver = datagram.getLong(at);
    return sealer.isCurrentSession(
        datagram.order() == ByteOrder.BIG_ENDIAN ? receiver : Long.reverseBytes(receiver), now);
  }

  /**
   * Seals a message without changing its buffer.
   *
   * @return the sealed datagram, valid until the next call of this method or of {@link #open}
   * @throws IllegalArgumentException if the message is longer than {@link #MAX_PLAIN_BYTES}
   */
  public ByteBuffer seal(ByteBuffer plain, SocketAddress to, long now) {
    if (plain.remaining() > MAX_PLAIN_BYTES) {
      throw new IllegalArgumentException(
          "a message must have at most "
              + MAX_PLAIN_BYTES
              + " bytes, but had "
              + plain.remaining());
    }
    renewIfWindowLost(now);
    long receiver = addresses.receiver(to, plain, now);
    return sealer.seal(
        receiver == 0 ? SealedLayout.FIRST : SealedLayout.BOUND, receiver, plain, now);
  }

  /**
   * Opens a datagram from any sender without changing its buffer. It throws no exception, whatever
   * the bytes are.
   *
   * @return the result, valid until the next call of this method or of {@link #seal}
   */
  public OpenResult open(ByteBuffer datagram, SocketAddress from, long now) {
    int length = datagram.remaining();
    if (length < OVERHEAD || length > SealedLayout.MAX_BYTES) {
      return rejections.reject(Rejection.MALFORMED);
    }
    if (plain.length < length) {
      reader = ByteBuffer.allocate(length);
      plain = new byte[length];
    }
    reader.put(0, datagram, datagram.position(), length);
    return open(length, from, now);
  }

  /**
   * Replaces the key ring. A new primary key starts a new session. Packets that were sealed with a
   * removed key are no longer opened, and the sessions that used it are forgotten. If a removed key
   * comes back, a new session starts too, and packets that are on their way to the old one are
   * lost.
   */
  public void keyring(Keyring next, long now) {
    RingKeys before = keys;
    RingKeys after = before.next(next);
    keys = after;
    senders.forget(id -> !after.sharesWith(before, id));
    addresses.forget(id -> !after.sharesWith(before, id));
    gcm = new Gcm(); // it may hold a key that is gone
    if (sealer.keys(after, now)) {
      windowLost = false;
    }
    if (retired.removeAll(next.ids())) {
      // The replay windows for that key are gone, so its old packets could be replayed in this
      // session.
      sealer.renewAtOnce(now);
    }
    for (int id : before.ring().ids()) {
      if (next.find(id) == null) {
        retired.add(id);
      }
    }
  }

  /** Returns the id of the key of the datagram that was opened last. */
  public int lastKeyId() {
    return reader.getInt(SealedLayout.KEY_AT);
  }

  /** Returns the keys in use. */
  public Keyring keyring() {
    return keys.ring();
  }

  /** Returns the counters and table sizes. */
  public PacketStats stats() {
    return new PacketStats(
        sealer.sealed(),
        delivered,
        rejections.counts(),
        hellosSent,
        hellosHeard,
        resent,
        sealer.sessions(),
        senders.knownCount(),
        senders.knownEvicted(),
        senders.greetedCount(),
        senders.greetedEvicted(),
        addresses.count(),
        addresses.evicted(),
        addresses.keptEvicted());
  }

  /** Makes the cheap checks first, and changes no state before the tag has been checked. */
  private OpenResult open(int length, SocketAddress from, long now) {
    byte kind = reader.get(SealedLayout.KIND_AT);
    long receiver = reader.getLong(SealedLayout.RECEIVER_AT);
    long counter = Integer.toUnsignedLong(reader.getInt(SealedLayout.COUNTER_AT));
    if (!isWellFormed(kind, receiver, counter, length)) {
      return rejections.reject(Rejection.MALFORMED);
    }
    int keyId = reader.getInt(SealedLayout.KEY_AT);
    Hkdf key = keys.find(keyId);
    if (key == null) {
      return rejections.rejectKey(keyId);
    }
    Session session =
        new Session(
            reader.getLong(SealedLayout.SESSION_AT),
            reader.getInt(SealedLayout.SESSION_AT + Long.BYTES));
    if (sealer.isOwn(session)) {
      return rejections.reject(Rejection.OWN);
    }
    boolean forCurrentSession = sealer.isCurrentSession(receiver, now);
    if (kind == SealedLayout.HELLO && !forCurrentSession) {
      return rejections.reject(Rejection.STALE);
    }
    PeerSession sender = senders.find(session);
    if (sender == null) {
      sender = new PeerSession(session, keyId, session.subkey(key));
    } else if (!sender.window.isFresh(counter)) {
      return rejections.reject(Rejection.REPLAY);
    }
    int opened =
        gcm.open(
            sender.subkey,
            counter,
            reader.array(),
            SealedLayout.HEADER_BYTES,
            length - SealedLayout.HEADER_BYTES,
            plain);
    if (opened < 0) {
      return rejections.reject(Rejection.TAG);
    }
    sender.window.mark(counter);
    if (!forCurrentSession) {
      return answerWithHello(sender, now);
    }
    remember(sender, from, now);
    return kind == SealedLayout.HELLO ? receiveHello(sender, from, now) : deliver(opened);
  }

  private boolean isWellFormed(byte kind, long receiver, long counter, int length) {
    return reader.getShort(SealedLayout.MAGIC_AT) == SealedLayout.MAGIC
        && reader.get(SealedLayout.VERSION_AT) == SealedLayout.VERSION
        && counter > 0
        && switch (kind) {
          case SealedLayout.FIRST -> receiver == 0;
          case SealedLayout.BOUND -> receiver != 0;
          case SealedLayout.HELLO -> receiver != 0 && length == OVERHEAD;
          default -> false;
        };
  }

  /**
   * Sends at most one HELLO per session in {@link #HELLO_INTERVAL_NANOS}. One is enough for all
   * packets that the sender has under way, and a host that repeats recorded packets gets no more of
   * them.
   */
  private OpenResult answerWithHello(PeerSession sender, long now) {
    senders.addGreeted(sender);
    if (now - sender.helloSentAt < HELLO_INTERVAL_NANOS) {
      return nothing;
    }
    sender.helloSentAt = now;
    hellosSent++;
    return OpenResult.of(
        Outcome.ANSWER, sealer.seal(SealedLayout.HELLO, sender.session.head(), NO_BYTES, now));
  }

  private void remember(PeerSession sender, SocketAddress from, long now) {
    long evicted = senders.knownEvicted();
    senders.addKnown(sender);
    addresses.learn(from, sender, now);
    if (senders.knownEvicted() > evicted && !windowLost) {
      windowLost = true;
      windowLostAt = now;
    }
  }

  private OpenResult receiveHello(PeerSession sender, SocketAddress from, long now) {
    hellosHeard++;
    ByteBuffer kept = addresses.takeKept(from, sender.session, now);
    if (kept == null) {
      return nothing;
    }
    resent++;
    return OpenResult.of(
        Outcome.RESEND, sealer.seal(SealedLayout.BOUND, sender.session.head(), kept, now));
  }

  private OpenResult deliver(int length) {
    delivered++;
    return OpenResult.of(Outcome.DELIVER, ByteBuffer.wrap(plain, 0, length));
  }

  /**
   * Starts a new session some time after a replay window has been lost: packets of that sender
   * could be replayed for as long as the session lasts. It does not do so at once, because all
   * other members have to learn the new session.
   */
  private void renewIfWindowLost(long now) {
    if (windowLost && now - windowLostAt >= RENEWAL_DELAY_NANOS) {
      sealer.renew(now);
      windowLost = false;
    }
  }
}
