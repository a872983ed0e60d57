package io.gossip;

import io.gossip.crypto.Authority;
import io.gossip.crypto.SigningKey;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.util.List;

/** A new key, as its holder and as the other members configure it. */
record AuthorityKey(Authority holder, Authority others) {
  static AuthorityKey generate() {
    try {
      KeyPair pair = KeyPairGenerator.getInstance("Ed25519").generateKeyPair();
      return new AuthorityKey(
          new Authority(List.of(), SigningKey.of(pair.getPrivate(), pair.getPublic())),
          new Authority(List.of(pair.getPublic()), null));
    } catch (GeneralSecurityException e) {
      throw new AssertionError(e);
    }
  }
}
