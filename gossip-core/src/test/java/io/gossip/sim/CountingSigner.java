package io.gossip.sim;

import io.gossip.swim.Signer;
import io.gossip.wire.OwnerKey;
import io.gossip.wire.Signature;

/** A {@link SimSigner} that counts the signatures that it checks. */
public final class CountingSigner implements Signer {
  private final SimSigner signer;
  public int verifications;

  public CountingSigner(String name) {
    this.signer = SimSigner.of(name);
  }

  @Override
  public OwnerKey key() {
    return signer.key();
  }

  @Override
  public Signature sign(byte[] statement) {
    return signer.sign(statement);
  }

  @Override
  public boolean isSignedBy(OwnerKey key, byte[] statement, Signature signature) {
    verifications++;
    return signer.isSignedBy(key, statement, signature);
  }

  @Override
  public boolean isRequired() {
    return true;
  }
}
