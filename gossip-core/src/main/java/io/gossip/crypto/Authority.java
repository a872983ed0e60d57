package io.gossip.crypto;

import java.security.PublicKey;
import java.security.interfaces.EdECPublicKey;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The Ed25519 keys that may sign settings or revocations. Immutable, and safe for any thread. */
public final class Authority {

  private static final int KEY_BYTES = 32;
  private static final int X509_BYTES = 44;

  private final List<byte[]> trusted = new ArrayList<>();
  private final @Nullable SigningKey own;

  /**
   * Creates an authority.
   *
   * @param keys the trusted keys; more than one while a key is being replaced
   * @param own the key with which this node signs, which is trusted too; {@code null} if it only
   *     checks
   * @throws IllegalArgumentException if there is no key, or one that is not an Ed25519 key
   */
  public Authority(List<PublicKey> keys, @Nullable SigningKey own) {
    this.own = own;
    for (PublicKey key : keys) {
      if (!(key instanceof EdECPublicKey) || key.getEncoded().length != X509_BYTES) {
        throw new IllegalArgumentException(
            "the key of an authority must be an Ed25519 key, but was a key of "
                + key.getAlgorithm());
      }
      trusted.add(Arrays.copyOfRange(key.getEncoded(), X509_BYTES - KEY_BYTES, X509_BYTES));
    }
    if (own != null) {
      trusted.removeIf(key -> Arrays.equals(key, own.publicKey()));
      trusted.add(0, own.publicKey());
    }
    if (trusted.isEmpty()) {
      throw new IllegalArgumentException("an authority needs at least one key");
    }
  }

  /** Returns whether this node has a private key. */
  public boolean canSign() {
    return own != null;
  }

  /**
   * Returns the signature of a statement.
   *
   * @throws IllegalStateException if this node has no private key
   */
  public byte[] sign(byte[] statement) {
    if (own == null) {
      throw new IllegalStateException("this node has no private key of the authority");
    }
    return Ed25519.best().sign(own, statement);
  }

  /** Returns whether one of the trusted keys has signed the statement. */
  public boolean hasSigned(byte[] statement, byte[] signature) {
    return trusted.stream().anyMatch(key -> Ed25519.best().verify(key, statement, signature));
  }

  /** Returns whether this node can sign, and a genuine signature is that of another trusted key. */
  public boolean canReplace(byte[] statement, byte[] signature) {
    return own != null
        && trusted.size() > 1
        && !Ed25519.best().verify(own.publicKey(), statement, signature);
  }
}
