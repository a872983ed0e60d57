package io.gossip.crypto;

import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PublicKey;
import java.security.Signature;
import java.security.spec.X509EncodedKeySpec;
import java.util.Arrays;

/**
 * Signs and verifies with Ed25519 (RFC 8032). It uses the JDK or, if it is on the class path,
 * Bouncy Castle, which is several times as fast. Both give the same signatures. Not thread-safe.
 */
abstract class Ed25519 {

  private static final String ALGORITHM = "Ed25519";
  private static final boolean HAS_BOUNCY_CASTLE =
      isOnClassPath("org.bouncycastle.math.ec.rfc8032.Ed25519");

  /** The bytes before the 32 bytes of a public key in its X.509 form (RFC 8410). */
  private static final byte[] X509 = {0x30, 42, 0x30, 5, 6, 3, 0x2b, 0x65, 0x70, 3, 33, 0};

  /** Returns the fastest implementation that is available. */
  static Ed25519 best() {
    return HAS_BOUNCY_CASTLE ? new BouncyCastle() : new Jdk();
  }

  /** Returns the signature of a message. */
  abstract byte[] sign(SigningKey key, byte[] message);

  /**
   * Returns whether the holder of that key has signed the message. Any invalid input gives {@code
   * false}.
   */
  abstract boolean verify(byte[] publicKey, byte[] message, byte[] signature);

  /** Returns the exception for a Java runtime without the algorithm. */
  static IllegalStateException missing(GeneralSecurityException cause) {
    return new IllegalStateException(
        "no security provider has Ed25519, which signatures need: add SunEC to java.security",
        cause);
  }

  private static boolean isOnClassPath(String name) {
    try {
      Class.forName(name, false, Ed25519.class.getClassLoader());
      return true;
    } catch (ClassNotFoundException | LinkageError e) {
      return false;
    }
  }

  /** The implementation that uses the JDK. */
  static final class Jdk extends Ed25519 {
    private final Signature engine;
    private final KeyFactory keys;

    Jdk() {
      try {
        engine = Signature.getInstance(ALGORITHM);
        keys = KeyFactory.getInstance(ALGORITHM);
      } catch (GeneralSecurityException e) {
        throw missing(e);
      }
    }

    @Override
    byte[] sign(SigningKey key, byte[] message) {
      try {
        engine.initSign(key.secret());
        engine.update(message);
        return engine.sign();
      } catch (GeneralSecurityException e) {
        throw new IllegalStateException(
            "a key that was checked when it was created cannot sign", e);
      }
    }

    @Override
    boolean verify(byte[] publicKey, byte[] message, byte[] signature) {
      try {
        byte[] encoded = Arrays.copyOf(X509, X509.length + publicKey.length);
        System.arraycopy(publicKey, 0, encoded, X509.length, publicKey.length);
        PublicKey key = keys.generatePublic(new X509EncodedKeySpec(encoded));
        engine.initVerify(key);
        engine.update(message);
        return engine.verify(signature);
      } catch (GeneralSecurityException e) {
        return false;
      }
    }
  }

  /** The implementation that uses Bouncy Castle. */
  static final class BouncyCastle extends Ed25519 {

    @Override
    byte[] sign(SigningKey key, byte[] message) {
      byte[] signature = new byte[org.bouncycastle.math.ec.rfc8032.Ed25519.SIGNATURE_SIZE];
      org.bouncycastle.math.ec.rfc8032.Ed25519.sign(
          key.seed(), 0, key.publicKey(), 0, message, 0, message.length, signature, 0);
      return signature;
    }

    @Override
    boolean verify(byte[] publicKey, byte[] message, byte[] signature) {
      return org.bouncycastle.math.ec.rfc8032.Ed25519.verify(
          signature, 0, publicKey, 0, message, 0, message.length);
    }
  }
}
