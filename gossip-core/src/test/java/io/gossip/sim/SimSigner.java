package io.gossip.sim;

import io.gossip.membership.Sha256;
import io.gossip.swim.Signer;
import io.gossip.wire.OwnerKey;
import io.gossip.wire.Signature;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/**
 * A signer that is fast enough for a world of hundreds of processes: its signature is a hash of key
 * and statement. A test that forges a signature must not compute this hash.
 *
 * @param key the key of the member that signs
 * @param isRequired whether members that do not sign are refused
 */
public record SimSigner(OwnerKey key, boolean isRequired) implements Signer {

  /**
   * Returns a signer whose key is made from this name, and that refuses members that do not sign.
   */
  public static SimSigner of(String name) {
    return new SimSigner(new OwnerKey(Sha256.of(bytes(name)), false), true);
  }

  /** Returns this signer with a key that all processes of this name share. */
  public SimSigner lasting() {
    return new SimSigner(new OwnerKey(key.bytes(), true), isRequired);
  }

  /** Returns this signer, but it accepts members that do not sign. */
  public SimSigner lenient() {
    return new SimSigner(key, false);
  }

  @Override
  public Signature sign(byte[] statement) {
    return signature(key, statement);
  }

  @Override
  public boolean isSignedBy(OwnerKey owner, byte[] statement, Signature signature) {
    return signature.equals(signature(owner, statement));
  }

  private static Signature signature(OwnerKey owner, byte[] statement) {
    byte[] half = Sha256.of(owner.bytes(), statement);
    return new Signature(ByteBuffer.allocate(Signature.BYTES).put(half).put(half).array());
  }

  private static byte[] bytes(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }
}
