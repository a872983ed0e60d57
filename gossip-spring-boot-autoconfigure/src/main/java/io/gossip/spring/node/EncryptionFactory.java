package io.gossip.spring.node;

import io.gossip.crypto.Key;
import io.gossip.crypto.Keyring;
import io.gossip.netty.Encryption;
import io.gossip.spring.GossipProperties;
import io.gossip.spring.diagnostics.InvalidGossipPropertyException;
import io.gossip.spring.support.isolation.TrainingRun;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Reads the settings of encryption from the properties. No message of its exceptions contains a
 * key.
 */
public final class EncryptionFactory {

  private static final String PREFIX = "gossip.encryption.";
  private static final String HIDDEN = "******";

  private EncryptionFactory() {}

  /**
   * Returns the encryption of the node's packets; {@code null} if there is none. A training run
   * gets a throw-away key if it lacks one, so that no image is built with the key of production.
   *
   * @throws InvalidGossipPropertyException if a property has an invalid value
   */
  static @Nullable Encryption of(GossipProperties properties) {
    GossipProperties.Encryption encryption = properties.encryption();
    if (TrainingRun.isOn() && !properties.security().insecure() && lacksKey(encryption.keys())) {
      return Encryption.with(Keyring.of(Key.random(new SecureRandom())));
    }
    List<Key> keys = keys(encryption.keys());
    if (keys.isEmpty()) {
      if (properties.security().require()) {
        throw new InvalidGossipPropertyException(
            "gossip.security.require", true, "needs keys in gossip.encryption.keys");
      }
      return null;
    }
    if (encryption.verifyIncoming() && !encryption.verifyOutgoing()) {
      throw new InvalidGossipPropertyException(
          PREFIX + "verify-outgoing",
          false,
          "must be true with verify-incoming, because otherwise members refuse each other's"
              + " packets");
    }
    if (properties.security().require() && !encryption.verifyIncoming()) {
      throw new InvalidGossipPropertyException(
          PREFIX + "verify-incoming", false, "must be true with gossip.security.require");
    }
    return new Encryption(ring(keys), encryption.verifyIncoming(), encryption.verifyOutgoing());
  }

  private static boolean lacksKey(List<String> texts) {
    return texts.stream().allMatch(text -> text.isBlank() || text.contains("${"));
  }

  private static Keyring ring(List<Key> keys) {
    try {
      return Keyring.of(keys);
    } catch (IllegalArgumentException e) {
      throw invalid(PREFIX + "keys", e);
    }
  }

  /** Returns the keys, the primary key first. */
  public static List<Key> keys(List<String> texts) {
    List<Key> keys = new ArrayList<>();
    for (int i = 0; i < texts.size(); i++) {
      String text = texts.get(i).strip();
      if (text.isEmpty()) {
        continue; // the value of ${KEY:} without a KEY
      }
      if (text.matches("\\$\\{[\\w.-]+}")) { // only the name of a variable, so it can be shown
        throw new InvalidGossipPropertyException(PREFIX + "keys[" + i + "]", text, "must be a key");
      }
      try {
        keys.add(Key.ofBase64(text));
      } catch (IllegalArgumentException e) {
        throw invalid(PREFIX + "keys[" + i + "]", e);
      }
    }
    return keys;
  }

  private static InvalidGossipPropertyException invalid(String property, Exception cause) {
    InvalidGossipPropertyException named =
        new InvalidGossipPropertyException(property, HIDDEN, "is invalid: " + cause.getMessage());
    named.initCause(cause);
    return named;
  }
}
