package io.gossip.wire;

import java.util.Arrays;
import java.util.HexFormat;

/**
 * The Ed25519 public key (RFC 8032) of a member, with which other members check its signatures.
 * Immutable.
 */
public final class OwnerKey {

  /** The length of a public key in bytes. */
  public static final int BYTES = 32;

  private final byte[] bytes;
  private final boolean lasting;

  /**
   * Creates a public key from a copy of the bytes.
   *
   * @param lasting whether the member's later processes will have the same key, so that no other
   *     member may take its id while it is away
   * @throws IllegalArgumentException if there are not exactly {@value #BYTES} bytes
   */
  public OwnerKey(byte[] bytes, boolean lasting) {
    if (bytes.length != BYTES) {
      throw new IllegalArgumentException(
          "a public key must have " + BYTES + " bytes, but had " + bytes.length);
    }
    this.bytes = bytes.clone();
    this.lasting = lasting;
  }

  /** Returns a copy of the bytes. */
  public byte[] bytes() {
    return bytes.clone();
  }

  /** Returns whether later processes of the member will have the same key. */
  public boolean isLasting() {
    return lasting;
  }

  static OwnerKey read(ByteSource in) throws MalformedPacketException {
    boolean lasting = in.flag();
    return new OwnerKey(in.bytes(BYTES), lasting);
  }

  void write(ByteSink to) {
    to.flag(lasting).bytes(bytes);
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof OwnerKey key
        && lasting == key.lasting
        && Arrays.equals(bytes, key.bytes);
  }

  @Override
  public int hashCode() {
    return Arrays.hashCode(bytes);
  }

  @Override
  public String toString() {
    return "key " + HexFormat.of().formatHex(bytes, 0, 4);
  }
}
