package io.gossip.crypto;

/** The layout of a sealed datagram (docs/contributing/PROTOCOL.md, "Sealed datagrams"). */
final class SealedLayout {
  static final int MAGIC_AT = 0;
  static final int VERSION_AT = 2;
  static final int KIND_AT = 3;
  static final int KEY_AT = 4;
  static final int SESSION_AT = 8;
  static final int RECEIVER_AT = 20;
  static final int COUNTER_AT = 28;

  /** The size of the header. It is not encrypted, but the tag authenticates it. */
  static final int HEADER_BYTES = 32;

  static final int OVERHEAD = HEADER_BYTES + Gcm.TAG_BYTES;

  /** The largest datagram of UDP over IPv4. */
  static final int MAX_BYTES = 65_507;

  static final short MAGIC = 0x4758;
  static final byte VERSION = 1;

  /**
   * A datagram to an address whose session is not known. It asks for the session and is not
   * delivered.
   */
  static final byte FIRST = 1;

  /** A datagram to a known session. */
  static final byte BOUND = 2;

  /**
   * The answer to a datagram that names no current session of the receiver. It tells that session.
   */
  static final byte HELLO = 3;

  private SealedLayout() {}
}
