package io.gossip.compatibility;

import io.gossip.GossipNodeBuilder;
import io.gossip.crypto.Key;
import io.gossip.crypto.Keyring;
import io.gossip.crypto.SigningKey;
import io.gossip.netty.Encryption;
import io.gossip.netty.Signing;
import io.gossip.netty.Tls;
import io.netty.pkitesting.CertificateBuilder;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/** The ways in which the members of a cluster can protect what they send. */
enum Protection {
  NONE,
  KEYS,
  TLS,
  SIGNATURES;

  private static final char[] PASSWORD = "changeit".toCharArray();

  /** Writes the certificate that all members of a cluster with {@link #TLS} show and trust. */
  static void writeCertificate(Path file) throws Exception {
    KeyStore store =
        new CertificateBuilder()
            .ecp256()
            .subject("CN=member")
            .setIsCertificateAuthority(true)
            .buildSelfSigned()
            .toKeyStore(PASSWORD);
    try (OutputStream out = Files.newOutputStream(file)) {
      store.store(out, PASSWORD);
    }
  }

  /** Configures a node with this protection. */
  void apply(GossipNodeBuilder node, Path certificate) throws Exception {
    if (this == KEYS || this == SIGNATURES) {
      node.encryption(Encryption.with(Keyring.of(Key.of(new byte[32]))));
    }
    if (this == SIGNATURES) {
      node.signing(new Signing(SigningKey.generate(), false, true));
    }
    if (this == TLS) {
      node.tls(Tls.with(context(certificate)));
    }
  }

  private static SSLContext context(Path certificate) throws Exception {
    KeyStore store = KeyStore.getInstance("PKCS12");
    try (InputStream in = Files.newInputStream(certificate)) {
      store.load(in, PASSWORD);
    }
    KeyManagerFactory own = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
    own.init(store, PASSWORD);
    TrustManagerFactory trusted =
        TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
    trusted.init(store);
    SSLContext context = SSLContext.getInstance("TLS");
    context.init(own.getKeyManagers(), trusted.getTrustManagers(), null);
    return context;
  }
}
