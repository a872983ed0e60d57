package io.gossip.spring.fleet.eureka;

import io.gossip.membership.OneLine;
import io.gossip.spring.GossipProperties;
import io.gossip.spring.diagnostics.InvalidGossipPropertyException;
import io.netty.handler.ssl.SslHandler;
import java.util.Objects;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.ssl.SslBundle;
import org.springframework.boot.ssl.SslBundles;
import org.springframework.boot.ssl.SslOptions;

/** The TLS of the server. It follows the reloads of its SSL bundle. Thread-safe. */
final class ServerTls {

  private static final String BUNDLE = "gossip.eureka.ssl.bundle";
  private static final Logger log = LoggerFactory.getLogger(ServerTls.class);

  private record Loaded(SSLContext context, SslOptions options) {}

  private final String name;
  private final boolean checksClients;
  private volatile Loaded loaded;

  private ServerTls(String name, boolean checksClients, SslBundle bundle) {
    this.name = name;
    this.checksClients = checksClients;
    this.loaded = load(bundle);
  }

  /** Returns {@code null} if the server has no TLS. */
  static @Nullable ServerTls of(GossipEurekaProperties.Ssl properties, SslBundles bundles) {
    String name = Objects.requireNonNullElse(properties.bundle(), "").strip();
    boolean checksClients = properties.clientAuth() == GossipProperties.ClientAuth.NEED;
    if (name.isEmpty() && !checksClients) {
      return null;
    }
    if (!bundles.getBundleNames().contains(name)) {
      throw new InvalidGossipPropertyException(
          BUNDLE,
          name,
          "must be one of spring.ssl.bundle.pem or spring.ssl.bundle.jks, which are "
              + bundles.getBundleNames());
    }
    ServerTls tls = new ServerTls(name, checksClients, bundles.getBundle(name));
    bundles.addBundleUpdateHandler(name, tls::reload);
    return tls;
  }

  boolean checksClients() {
    return checksClients;
  }

  SslHandler newHandler() {
    Loaded now = loaded;
    SSLEngine engine = now.context.createSSLEngine();
    engine.setUseClientMode(false);
    engine.setNeedClientAuth(checksClients);
    Optional.ofNullable(now.options.getCiphers()).ifPresent(engine::setEnabledCipherSuites);
    Optional.ofNullable(now.options.getEnabledProtocols()).ifPresent(engine::setEnabledProtocols);
    return new SslHandler(engine);
  }

  private Loaded load(SslBundle bundle) {
    if (bundle.getStores().getKeyStore() == null) {
      throw new InvalidGossipPropertyException(BUNDLE, name, "must have a keystore");
    }
    if (checksClients && bundle.getStores().getTrustStore() == null) {
      throw new InvalidGossipPropertyException(
          BUNDLE,
          name,
          "must have a truststore, or certificates of every public authority would be accepted");
    }
    return new Loaded(bundle.createSslContext(), bundle.getOptions());
  }

  private void reload(SslBundle bundle) {
    try {
      loaded = load(bundle);
    } catch (RuntimeException e) {
      log.warn(
          "The Eureka port keeps its old certificates. Correct the reloaded SSL bundle {}",
          name,
          OneLine.trace(e));
    }
  }
}
