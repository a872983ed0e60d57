package io.gossip.wire;

import java.util.Arrays;

/** An Ed25519 signature (RFC 8032). Immutable. */
public final class Signature {

  /** The length of a signature in bytes. */
  public static final int BYTES = 64;

  /** The byte before the signature at the end of a message. A message without it is not signed. */
  static final int MARKER = 0x45;

  private final byte[] bytes;

  /**
   * Creates a signature from a copy of the bytes.
   *
   * @throws IllegalArgumentException if there are not exactly {@value #BYTES} bytes
   */
  public Signature(byte[] bytes) {
    if (bytes.length != BYTES) {
      throw new IllegalArgumentException(
          "a signature must have " + BYTES + " bytes, but had " + bytes.length);
    }
    this.bytes = bytes.clone();
  }

  /** Returns a copy of the bytes. */
  public byte[] bytes() {
    return bytes.clone();
  }

  static Signature read(ByteSource in) throws MalformedPacketException {
    return new Signature(in.bytes(BYTES));
  }

  void write(ByteSink to) {
    to.bytes(bytes);
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof Signature signature && Arrays.equals(bytes, signature.bytes);
  }

  @Override
  public int hashCode() {
    return Arrays.hashCode(bytes);
  }

  @Override
  public String toString() {
    return "signature";
  }
}
