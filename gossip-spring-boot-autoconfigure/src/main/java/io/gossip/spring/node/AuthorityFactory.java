package io.gossip.spring.node;

import io.gossip.crypto.Authority;
import io.gossip.spring.diagnostics.InvalidGossipPropertyException;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.PublicKey;
import java.security.cert.Certificate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.ssl.SslBundle;
import org.springframework.boot.ssl.SslBundles;

/**
 * Reads an authority from an SSL bundle: public keys in the trust store, a private key in the key
 * store.
 */
public final class AuthorityFactory {

  private AuthorityFactory() {}

  /**
   * Returns the authority of the bundle that a property names; {@code null} if it names none.
   *
   * @throws InvalidGossipPropertyException if the bundle is missing or has no suitable keys
   */
  public static @Nullable Authority of(
      String property, @Nullable String name, @Nullable SslBundles bundles) {
    if (name == null || name.isBlank()) {
      return null;
    }
    List<String> names = bundles == null ? List.of() : bundles.getBundleNames();
    if (bundles == null || !names.contains(name)) {
      throw new InvalidGossipPropertyException(
          property,
          name,
          "must be one of spring.ssl.bundle.pem or spring.ssl.bundle.jks, which are " + names);
    }
    try {
      SslBundle bundle = bundles.getBundle(name);
      return new Authority(
          publicKeys(bundle.getStores().getTrustStore()),
          bundle.getStores().getKeyStore() == null ? null : IdentityFactory.key(bundle));
    } catch (GeneralSecurityException | IllegalArgumentException | IllegalStateException e) {
      InvalidGossipPropertyException invalid =
          new InvalidGossipPropertyException(
              property,
              name,
              "must have Ed25519 certificates in its trust store, or an Ed25519 key in its key"
                  + " store ("
                  + e.getMessage()
                  + ")");
      invalid.initCause(e);
      throw invalid;
    }
  }

  private static List<PublicKey> publicKeys(@Nullable KeyStore store)
      throws GeneralSecurityException {
    List<PublicKey> keys = new ArrayList<>();
    if (store != null) {
      for (String alias : Collections.list(store.aliases())) {
        Certificate certificate = store.getCertificate(alias);
        if (certificate != null) {
          keys.add(certificate.getPublicKey());
        }
      }
    }
    return keys;
  }
}
