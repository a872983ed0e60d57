package io.gossip.lab;

import io.gossip.crypto.Authority;
import io.gossip.crypto.SigningKey;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.SecureRandom;
import java.security.spec.NamedParameterSpec;
import java.util.List;

/** The authority of all nodes in a laboratory. Each process makes its key from the same seed. */
final class SharedAuthority {
  private SharedAuthority() {}

  static Authority of(boolean canSign) {
    try {
      SecureRandom seeded = SecureRandom.getInstance("SHA1PRNG");
      seeded.setSeed(1);
      KeyPairGenerator generator = KeyPairGenerator.getInstance("Ed25519");
      generator.initialize(NamedParameterSpec.ED25519, seeded);
      KeyPair pair = generator.generateKeyPair();
      return new Authority(
          List.of(pair.getPublic()),
          canSign ? SigningKey.of(pair.getPrivate(), pair.getPublic()) : null);
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException(e);
    }
  }
}
