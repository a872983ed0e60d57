package io.gossip.crypto;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.util.Base64;
import java.util.BitSet;
import java.util.HexFormat;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * An encryption key of 16, 24 or 32 bytes that all members of a cluster share. {@code toString()}
 * and exception messages show only its {@linkplain #id() id}, never the secret.
 */
public final class Key {

  /**
   * A key with at most this number of different bytes was typed, and not drawn. One of 16 random
   * bytes has so few with a chance of one in ten billion.
   */
  public static final int WEAK_VARIETY = 8;

  private static final byte[] ID_LABEL = "gossip-key-id".getBytes(US_ASCII);

  private final byte[] secret;
  private final int id;

  private Key(byte[] secret) {
    this.secret = secret;
    this.id = id(secret);
  }

  /**
   * Creates a key from these bytes.
   *
   * @throws IllegalArgumentException if their number is not 16, 24 or 32
   */
  public static Key of(byte[] secret) {
    if (!isLength(secret.length)) {
      throw new IllegalArgumentException(
          "a key must have 16, 24 or 32 bytes, but had " + secret.length);
    }
    return new Key(secret.clone());
  }

  /**
   * Creates a key from Base64 text. The text can use the standard or the URL-safe alphabet, with or
   * without padding, and can end with the line break of the file it comes from.
   *
   * @throws IllegalArgumentException if the text is not Base64, or does not contain 16, 24 or 32
   *     bytes; the exception message does not show the text
   */
  public static Key ofBase64(String text) {
    byte[] secret = decoded(text);
    if (secret == null) {
      throw new IllegalArgumentException(
          "a key must be Base64 of 16, 24 or 32 bytes, in the standard alphabet (A-Z a-z 0-9 + /)"
              + " or the URL-safe one (- _), without spaces inside, but the "
              + text.length()
              + " characters found are not");
    }
    if (!isLength(secret.length)) {
      throw new IllegalArgumentException(
          "a key must be Base64 of 16, 24 or 32 bytes, but the "
              + text.length()
              + " characters found are of "
              + secret.length
              + " bytes");
    }
    return new Key(secret);
  }

  /**
   * Creates a random key of 32 bytes. Outside of tests, {@code random} must be a {@code
   * SecureRandom}.
   */
  public static Key random(RandomGenerator random) {
    byte[] secret = new byte[32];
    random.nextBytes(secret);
    return new Key(secret);
  }

  /**
   * Returns the number that identifies the key within its ring, in packets and in logs. It does not
   * reveal the secret.
   */
  public int id() {
    return id;
  }

  /** Returns the id as 8 hexadecimal digits. */
  public String idText() {
    return idText(id);
  }

  /** Returns an id in the form of {@link #idText()}. */
  public static String idText(int id) {
    return HexFormat.of().toHexDigits(id);
  }

  boolean isWeak() {
    BitSet values = new BitSet();
    for (byte each : secret) {
      values.set(Byte.toUnsignedInt(each));
    }
    return values.cardinality() <= WEAK_VARIETY;
  }

  /** Returns the secret itself, not a copy. */
  byte[] secret() {
    return secret;
  }

  /** Compares two keys in a time that does not depend on the secrets. */
  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof Key key && id == key.id && MessageDigest.isEqual(secret, key.secret);
  }

  @Override
  public int hashCode() {
    return id;
  }

  @Override
  public String toString() {
    return "key " + idText();
  }

  private static boolean isLength(int length) {
    return length == 16 || length == 24 || length == 32;
  }

  /**
   * Returns the bytes, or {@code null} if the text is not Base64. The JDK's decoder alone is not
   * enough: it ignores unused bits, so that several texts would give the same key, and its
   * exceptions quote the text.
   */
  private static byte @Nullable [] decoded(String text) {
    String standard = text.strip().replace('-', '+').replace('_', '/');
    try {
      byte[] secret = Base64.getDecoder().decode(standard);
      String written = Base64.getEncoder().encodeToString(secret);
      return standard.equals(written) || standard.equals(written.replace("=", "")) ? secret : null;
    } catch (IllegalArgumentException e) {
      return null;
    }
  }

  /** Returns the id of a secret. It is never 0, which means "no key" in tables and logs. */
  private static int id(byte[] secret) {
    int id = ByteBuffer.wrap(Hkdf.hmac(secret, ID_LABEL)).getInt();
    return id == 0 ? 1 : id;
  }
}
