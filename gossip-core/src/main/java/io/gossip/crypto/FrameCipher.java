package io.gossip.crypto;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.nio.ByteBuffer;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * One side of a sealed stream: a handshake of two messages, then frames in both directions, with
 * one key for each direction. Not thread-safe.
 *
 * <p>The initiator sends the message that {@link #start()} returns. Each side passes the first
 * {@value #HANDSHAKE_BYTES} bytes that it receives to {@link #handshake}, and the acceptor sends
 * the returned answer. After that, each call of {@link #seal} or {@link #open} takes one frame, in
 * the order of the stream. If a call returns {@code null}, the stream has failed: {@link
 * #failure()} returns the reason, and the caller closes the stream.
 */
public final class FrameCipher {

  /** The length of each message of the handshake. */
  public static final int HANDSHAKE_BYTES = 40;

  /** The number of bytes by which a sealed frame is longer than its content. */
  public static final int OVERHEAD = Gcm.TAG_BYTES;

  /** The largest number of frames in each direction. The nonce could count far more. */
  static final long MAX_FRAMES = 1L << 32;

  private enum State {
    NEW,
    ASKED,
    OPEN,
    DEAD
  }

  private static final short MAGIC = 0x4759;
  private static final byte VERSION = 1;
  private static final byte OPENING = 1;
  private static final byte ACCEPTANCE = 2;
  private static final int KEY_AT = 4;
  private static final int SESSION_AT = 8;
  private static final int SESSION_BYTES = 16;
  private static final int TAG_AT = SESSION_AT + SESSION_BYTES;

  /**
   * The counter for a message of the handshake. Each key of the handshake seals only one message.
   */
  private static final long HANDSHAKE_COUNTER = 0;

  private static final ByteBuffer NO_BYTES = ByteBuffer.allocate(0);

  private final Keyring ring;
  private final String cluster;
  private final RandomGenerator random;
  private final boolean initiator;
  private final long maxFrames;
  private State state = State.NEW;
  private @Nullable StreamFailure failure;

  /** The initiator's session, then the acceptor's. */
  private final byte[] sessions = new byte[2 * SESSION_BYTES];

  private final Gcm gcm = new Gcm();
  private Key key;
  private @Nullable Hkdf derivation;
  private @Nullable Direction outbound;
  private @Nullable Direction inbound;

  FrameCipher(
      Keyring ring, String cluster, RandomGenerator random, boolean initiator, long maxFrames) {
    this.ring = ring;
    this.cluster = cluster;
    this.random = random;
    this.initiator = initiator;
    this.maxFrames = maxFrames;
    this.key = ring.primary();
  }

  /**
   * Creates the side that opened the connection. Outside of tests, {@code random} must be secure.
   */
  public static FrameCipher initiator(Keyring ring, String cluster, RandomGenerator random) {
    return new FrameCipher(ring, cluster, random, true, MAX_FRAMES);
  }

  /**
   * Creates the side that accepted the connection. Outside of tests, {@code random} must be secure.
   */
  public static FrameCipher acceptor(Keyring ring, String cluster, RandomGenerator random) {
    return new FrameCipher(ring, cluster, random, false, MAX_FRAMES);
  }

  /** Returns whether the bytes begin like a handshake. Does not change the buffer. */
  public static boolean isHandshake(ByteBuffer bytes) {
    int at = bytes.position();
    return bytes.remaining() >= 2
        && bytes.get(at) == (byte) (MAGIC >> 8)
        && bytes.get(at + 1) == (byte) MAGIC;
  }

  /**
   * Returns the first message of the handshake, which the initiator sends.
   *
   * @throws IllegalStateException if this is the acceptor, or has already started; the stream is
   *     unchanged
   */
  public ByteBuffer start() {
    if (!initiator || state != State.NEW) {
      throw new IllegalStateException(
          "only the initiator can start, and only once, but this was " + this);
    }
    state = State.ASKED;
    return ByteBuffer.wrap(handshakeMessage(OPENING, 0));
  }

  /**
   * Processes the other side's message of the handshake without changing its buffer.
   *
   * @return the answer to send, which is empty for the initiator; {@code null} if the stream has
   *     failed
   */
  public @Nullable ByteBuffer handshake(ByteBuffer message) {
    if (state != (initiator ? State.ASKED : State.NEW)) {
      return fail(StreamFailure.ORDER);
    }
    if (message.remaining() != HANDSHAKE_BYTES || !isHandshake(message)) {
      return fail(StreamFailure.MALFORMED);
    }
    byte[] bytes = new byte[HANDSHAKE_BYTES];
    message.get(message.position(), bytes);
    StreamFailure found = check(bytes);
    if (found != null) {
      return fail(found);
    }
    byte[] answer = initiator ? null : handshakeMessage(ACCEPTANCE, SESSION_BYTES);
    Direction toAcceptor =
        new Direction(gcm, subkey("gossip-stream-i2a-v1", sessions.length), maxFrames);
    Direction toInitiator =
        new Direction(gcm, subkey("gossip-stream-a2i-v1", sessions.length), maxFrames);
    outbound = initiator ? toAcceptor : toInitiator;
    inbound = initiator ? toInitiator : toAcceptor;
    derivation = null;
    state = State.OPEN;
    return answer == null ? NO_BYTES.duplicate() : ByteBuffer.wrap(answer);
  }

  /**
   * Seals a frame without changing its buffer. The caller sends the number of returned bytes as a
   * 32-bit integer, then the bytes.
   *
   * @return the sealed frame, valid until the next call; {@code null} if the stream has failed
   * @throws IllegalStateException if the handshake is not complete; the stream is unchanged
   */
  public @Nullable ByteBuffer seal(ByteBuffer plain) {
    if (state == State.DEAD) {
      return null;
    }
    if (outbound == null) {
      throw new IllegalStateException(
          "frames can be sealed only after the handshake, but this was " + this);
    }
    ByteBuffer sealed = outbound.seal(plain);
    return sealed == null ? fail(StreamFailure.EXHAUSTED) : sealed;
  }

  /**
   * Opens a sealed frame without changing its buffer. The buffer holds the frame without its length
   * field.
   *
   * @return the content of the frame, valid until the next call; {@code null} if the stream has
   *     failed
   */
  public @Nullable ByteBuffer open(ByteBuffer sealed) {
    if (inbound == null) {
      return fail(StreamFailure.ORDER);
    }
    if (sealed.remaining() < OVERHEAD) {
      return fail(StreamFailure.MALFORMED);
    }
    if (inbound.isExhausted()) {
      return fail(StreamFailure.EXHAUSTED);
    }
    ByteBuffer plain = inbound.open(sealed);
    return plain == null ? fail(StreamFailure.TAG) : plain;
  }

  /**
   * Returns whether the handshake is complete and the stream can carry frames in both directions.
   */
  public boolean isOpen() {
    return state == State.OPEN;
  }

  /**
   * Returns the reason why the stream has failed, or {@code null} if it is in use or was closed.
   */
  public @Nullable StreamFailure failure() {
    return failure;
  }

  /**
   * Returns the id of the key that seals the stream. When this key is removed from the ring, the
   * stream should end.
   */
  public int keyId() {
    return key.id();
  }

  /** Ends this side of the stream and wipes its keys. */
  public void close() {
    state = State.DEAD;
    if (outbound != null) {
      outbound.wipe();
      outbound = null;
    }
    if (inbound != null) {
      inbound.wipe();
      inbound = null;
    }
  }

  @Override
  public String toString() {
    return (initiator ? "initiator " : "acceptor ")
        + state
        + (failure == null ? "" : " for " + failure)
        + " under "
        + key;
  }

  /**
   * Returns the fault in the other side's message, or {@code null} if there is none. Takes over the
   * key and the session of the message.
   */
  private @Nullable StreamFailure check(byte[] bytes) {
    byte kind = bytes[3];
    if (bytes[2] != VERSION || (kind != OPENING && kind != ACCEPTANCE)) {
      return StreamFailure.MALFORMED;
    }
    if (kind != (initiator ? ACCEPTANCE : OPENING)) {
      return StreamFailure.ORDER;
    }
    int keyId = ByteBuffer.wrap(bytes).getInt(KEY_AT);
    Key named = initiator && keyId != key.id() ? null : ring.find(keyId);
    if (named == null) {
      return StreamFailure.KEY;
    }
    key = named;
    int at = initiator ? SESSION_BYTES : 0;
    System.arraycopy(bytes, SESSION_AT, sessions, at, SESSION_BYTES);
    Subkey subkey = handshakeKey(kind);
    int opened =
        gcm.open(subkey, HANDSHAKE_COUNTER, bytes, TAG_AT, Gcm.TAG_BYTES, new byte[Gcm.TAG_BYTES]);
    subkey.wipe();
    return opened < 0 ? StreamFailure.TAG : null;
  }

  /** Creates one of the two handshake messages, with a new session. */
  private byte[] handshakeMessage(byte kind, int sessionAt) {
    byte[] session = new byte[SESSION_BYTES];
    random.nextBytes(session);
    System.arraycopy(session, 0, sessions, sessionAt, SESSION_BYTES);
    byte[] bytes = new byte[HANDSHAKE_BYTES];
    ByteBuffer.wrap(bytes).putShort(MAGIC).put(VERSION).put(kind).putInt(key.id()).put(session);
    Subkey subkey = handshakeKey(kind);
    gcm.seal(subkey, HANDSHAKE_COUNTER, bytes, TAG_AT, 0);
    subkey.wipe();
    return bytes;
  }

  private Subkey handshakeKey(byte kind) {
    return kind == OPENING
        ? subkey("gossip-stream-open-v1", SESSION_BYTES)
        : subkey("gossip-stream-accept-v1", sessions.length);
  }

  private Subkey subkey(String label, int sessionBytes) {
    byte[] info = new byte[label.length() + sessionBytes];
    ByteBuffer.wrap(info).put(label.getBytes(US_ASCII)).put(sessions, 0, sessionBytes);
    if (derivation == null) { // the key is certain from its first use on
      derivation = Hkdf.of(key, cluster);
    }
    return derivation.subkey(info);
  }

  private @Nullable ByteBuffer fail(StreamFailure reason) {
    if (state != State.DEAD) {
      close();
      failure = reason;
    }
    return null;
  }
}
