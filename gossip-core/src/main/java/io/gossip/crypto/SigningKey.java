package io.gossip.crypto;

import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.interfaces.EdECPrivateKey;
import java.security.interfaces.EdECPublicKey;
import java.util.Arrays;
import java.util.HexFormat;

/**
 * The Ed25519 key pair of one member. Immutable, and safe for any thread. {@code toString()} and
 * exception messages never contain the private key.
 */
public final class SigningKey {

  private static final int BYTES = 32;

  private final PrivateKey secret;
  private final byte[] seed;
  private final byte[] publicBytes;

  private SigningKey(PrivateKey secret, byte[] seed, byte[] publicBytes) {
    this.secret = secret;
    this.seed = seed;
    this.publicBytes = publicBytes;
  }

  /** Creates a random key pair. */
  public static SigningKey generate() {
    try {
      KeyPair pair = KeyPairGenerator.getInstance("Ed25519").generateKeyPair();
      return of(pair.getPrivate(), pair.getPublic());
    } catch (GeneralSecurityException e) {
      throw Ed25519.missing(e);
    }
  }

  /**
   * Creates a signing key from an existing key pair.
   *
   * @throws IllegalArgumentException if they are not Ed25519 keys, do not belong together, or if
   *     the private key cannot be read
   */
  public static SigningKey of(PrivateKey secret, PublicKey publicKey) {
    if (!(secret instanceof EdECPrivateKey own) || !(publicKey instanceof EdECPublicKey)) {
      throw new IllegalArgumentException(
          "a signing key must be an Ed25519 key, but was a key of " + secret.getAlgorithm());
    }
    byte[] encoded = publicKey.getEncoded();
    byte[] publicBytes = Arrays.copyOfRange(encoded, encoded.length - BYTES, encoded.length);
    byte[] seed = own.getBytes().orElse(new byte[0]);
    if (seed.length != BYTES) {
      throw new IllegalArgumentException(
          "a signing key must be a readable Ed25519 key, not one that stays in a device");
    }
    SigningKey key = new SigningKey(secret, seed, publicBytes);
    byte[] sample = {1};
    Ed25519 engine = new Ed25519.Jdk();
    if (!engine.verify(publicBytes, sample, engine.sign(key, sample))) {
      throw new IllegalArgumentException(
          "the private key and the public key do not belong together");
    }
    return key;
  }

  /** Returns the public key, which is 32 bytes long (RFC 8032, §5.1.5). */
  public byte[] publicKey() {
    return publicBytes.clone();
  }

  /** Returns the first 8 hexadecimal digits of the public key, as a short form for people. */
  public String shortText() {
    return HexFormat.of().formatHex(publicBytes, 0, 4);
  }

  PrivateKey secret() {
    return secret;
  }

  byte[] seed() {
    return seed;
  }

  @Override
  public String toString() {
    return "Ed25519 key";
  }
}
