package io.gossip.wire;

import java.util.Arrays;

/** Bytes that are compared by their content. Immutable. */
public final class Payload {

  private final byte[] bytes;

  /** Creates a payload from a copy of the bytes. */
  public Payload(byte[] bytes) {
    this.bytes = bytes.clone();
  }

  /** Returns a copy of the bytes. */
  public byte[] bytes() {
    return bytes.clone();
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof Payload payload && Arrays.equals(bytes, payload.bytes);
  }

  @Override
  public int hashCode() {
    return Arrays.hashCode(bytes);
  }

  @Override
  public String toString() {
    return bytes.length + " bytes";
  }
}
