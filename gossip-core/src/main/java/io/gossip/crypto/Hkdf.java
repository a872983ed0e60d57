package io.gossip.crypto;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.Arrays;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * Derives keys from one secret with HKDF (RFC 5869) and HMAC-SHA-256. An instance holds the result
 * of the extract step (§2.2), and can expand it (§2.3) any number of times. Not thread-safe.
 *
 * <p>{@link javax.crypto.KDF} gives the same keys, but creates a {@link Mac} for each. That more
 * than doubles the time of an expansion, which each forged packet with a new session costs a node.
 */
final class Hkdf {

  private static final int HASH_BYTES = 32;

  private final Mac mac;

  private Hkdf(byte[] extracted) {
    this.mac = mac(extracted);
  }

  /**
   * Derives from a key of a ring for one cluster. With another cluster name, all derived keys are
   * different.
   */
  static Hkdf of(Key key, String cluster) {
    return of(sha256(cluster.getBytes(UTF_8)), key.secret());
  }

  /** Makes the extract step. An empty salt has the same effect as no salt. */
  static Hkdf of(byte[] salt, byte[] secret) {
    byte[] extracted = extract(salt, secret);
    Hkdf hkdf = new Hkdf(extracted);
    Arrays.fill(extracted, (byte) 0);
    return hkdf;
  }

  /** The extract step (RFC 5869 §2.2). */
  static byte[] extract(byte[] salt, byte[] secret) {
    return hmac(salt.length == 0 ? new byte[HASH_BYTES] : salt, secret);
  }

  /** The expand step (RFC 5869 §2.3). */
  byte[] expand(byte[] info, int length) {
    if (length < 1 || length > 255 * HASH_BYTES) {
      throw new IllegalArgumentException("length must be from 1 to 8160, but was " + length);
    }
    byte[] expanded = new byte[length];
    byte[] block = new byte[0];
    for (int at = 0; at < length; at += HASH_BYTES) {
      mac.update(block);
      mac.update(info);
      mac.update((byte) (at / HASH_BYTES + 1));
      Arrays.fill(block, (byte) 0);
      block = mac.doFinal();
      System.arraycopy(block, 0, expanded, at, Math.min(HASH_BYTES, length - at));
    }
    Arrays.fill(block, (byte) 0);
    return expanded;
  }

  /** Returns the AES-256 key that belongs to this info. */
  Subkey subkey(byte[] info) {
    return new Subkey(expand(info, Subkey.BYTES));
  }

  static byte[] hmac(byte[] key, byte[] message) {
    return mac(key).doFinal(message);
  }

  private static Mac mac(byte[] key) {
    try {
      Mac mac = Mac.getInstance("HmacSHA256");
      mac.init(new SecretKeySpec(key, "HmacSHA256"));
      return mac;
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("every Java platform has HmacSHA256", e);
    }
  }

  private static byte[] sha256(byte[] message) {
    try {
      return MessageDigest.getInstance("SHA-256").digest(message);
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("every Java platform has SHA-256", e);
    }
  }
}
