package io.gossip.crypto;

import java.nio.ByteBuffer;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Seals packets in this member's own sessions. No two packets share a key and a nonce: a session
 * uses each number once, and each session has its own subkey.
 */
final class Sealer {

  private final RandomGenerator random;
  private final long sessionPackets;
  private final Gcm gcm = new Gcm();

  /** It grows with the datagrams. */
  private byte[] buffer = {};

  private RingKeys keys;
  private Session session;
  private Subkey subkey;
  private long counter;

  private @Nullable Session previous;
  private long previousUntil;
  private long sealed;
  private long sessions = 1;

  Sealer(RingKeys keys, RandomGenerator random, long sessionPackets) {
    this.keys = keys;
    this.random = random;
    this.sessionPackets = sessionPackets;
    this.session = Session.random(random);
    this.subkey = session.subkey(keys.primary());
  }

  /**
   * Seals a message without changing its buffer. The returned bytes are valid until the next call.
   */
  ByteBuffer seal(byte kind, long receiver, ByteBuffer plain, long now) {
    if (counter == sessionPackets) {
      renew(now);
    }
    counter++;
    int length = plain.remaining();
    if (buffer.length < length + SealedLayout.OVERHEAD) {
      buffer = new byte[length + SealedLayout.OVERHEAD];
    }
    ByteBuffer writer = ByteBuffer.wrap(buffer, 0, length + SealedLayout.OVERHEAD);
    writer
        .putShort(SealedLayout.MAGIC_AT, SealedLayout.MAGIC)
        .put(SealedLayout.VERSION_AT, SealedLayout.VERSION)
        .put(SealedLayout.KIND_AT, kind)
        .putInt(SealedLayout.KEY_AT, keys.primaryId())
        .putLong(SealedLayout.SESSION_AT, session.head())
        .putInt(SealedLayout.SESSION_AT + 8, session.tail())
        .putLong(SealedLayout.RECEIVER_AT, receiver)
        .putInt(SealedLayout.COUNTER_AT, (int) counter);
    plain.get(plain.position(), buffer, SealedLayout.HEADER_BYTES, length);
    gcm.seal(subkey, counter, buffer, SealedLayout.HEADER_BYTES, length);
    sealed++;
    return writer;
  }

  /**
   * Replaces the key ring. A new primary key starts a new session; returns whether that happened.
   */
  boolean keys(RingKeys next, long now) {
    boolean isNew = !next.ring().primary().equals(keys.ring().primary());
    keys = next;
    if (isNew) {
      renew(now);
    }
    return isNew;
  }

  /** Starts a new session. Packets to the old one are still accepted for a short time. */
  void renew(long now) {
    previous = session;
    previousUntil = now + PacketCipher.GRACE_NANOS;
    subkey.wipe();
    session = Session.random(random);
    subkey = session.subkey(keys.primary());
    counter = 0;
    sessions++;
  }

  /** Starts a new session like {@link #renew}, but accepts no more packets to the old one. */
  void renewAtOnce(long now) {
    renew(now);
    previousUntil = now;
  }

  /**
   * Returns whether that is a session of this member. A received packet of it was sent back by
   * another host.
   */
  boolean isOwn(Session other) {
    return other.equals(session) || other.equals(previous);
  }

  /**
   * Returns whether a packet with this receiver names a current session of this member: the present
   * one or, for a short time after a change, the previous one.
   */
  boolean isCurrentSession(long receiver, long now) {
    return receiver == session.head()
        || (previous != null && receiver == previous.head() && now - previousUntil < 0);
  }

  long sealed() {
    return sealed;
  }

  long sessions() {
    return sessions;
  }
}
