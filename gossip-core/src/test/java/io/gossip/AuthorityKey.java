package io.gossip;

import io.gossip.crypto.Authority;
import io.gossip.crypto.SigningKey;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PublicKey;
import java.util.List;

/** A new key, as its holder and as the other members configure it. */
record AuthorityKey(SigningKey secret, PublicKey key) {
  Authority holder() {
    return new Authority(List.of(), secret);
  }

  Authority others() {
    return new Authority(List.of(key), null);
  }

  static AuthorityKey generate() {
    try {
      KeyPair pair = KeyPairGenerator.getInstance("Ed25519").generateKeyPair();
      return new AuthorityKey(SigningKey.of(pair.getPrivate(), pair.getPublic()), pair.getPublic());
    } catch (GeneralSecurityException e) {
      throw new AssertionError(e);
    }
  }
}
