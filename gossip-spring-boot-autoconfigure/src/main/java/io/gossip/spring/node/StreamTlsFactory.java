package io.gossip.spring.node;

import io.gossip.GossipNode;
import io.gossip.netty.Tls;
import io.gossip.spring.GossipProperties;
import io.gossip.spring.diagnostics.InvalidGossipPropertyException;
import io.gossip.spring.keys.OwnCertificate;
import java.time.Duration;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.ssl.NoSuchSslBundleException;
import org.springframework.boot.ssl.SslBundle;
import org.springframework.boot.ssl.SslBundles;
import org.springframework.core.env.Environment;

/**
 * Reads the TLS settings from the properties, and updates the certificates when their bundle is
 * reloaded.
 */
public final class StreamTlsFactory {

  private static final Logger log = LoggerFactory.getLogger(StreamTlsFactory.class);
  private static final String PREFIX = "gossip.ssl.";

  /** Property of Spring Boot's own health check of certificates, which has the same default. */
  private static final String THRESHOLD =
      "management.health.ssl.certificate-validity-warning-threshold";

  private static final Duration DEFAULT_THRESHOLD = Duration.ofDays(14);

  private final GossipProperties.Ssl properties;
  private final @Nullable SslBundles bundles;

  /** Reads these properties; the bundles are {@code null} before the application has beans. */
  public StreamTlsFactory(GossipProperties.Ssl properties, @Nullable SslBundles bundles) {
    this.properties = properties;
    this.bundles = bundles;
  }

  /**
   * Returns the TLS settings of TCP connections; {@code null} if they have no TLS.
   *
   * @throws InvalidGossipPropertyException if a property has an invalid value
   */
  @Nullable Tls create() {
    String name = properties.bundle();
    if (name == null || name.isBlank()) {
      return null;
    }
    if (properties.verifyIncoming() && !properties.verifyOutgoing()) {
      throw new InvalidGossipPropertyException(
          PREFIX + "verify-outgoing",
          false,
          "must be true with verify-incoming, because otherwise members refuse each other's"
              + " connections");
    }
    boolean mutual = properties.clientAuth() == GossipProperties.ClientAuth.NEED;
    if (!properties.peerNames().isEmpty() && !(mutual && properties.verifyIncoming())) {
      throw new InvalidGossipPropertyException(
          PREFIX + "peer-names",
          String.join(",", properties.peerNames()),
          "needs client-auth=need and verify-incoming=true");
    }
    if (properties.verifyNodeIdentity() && !(mutual && properties.verifyIncoming())) {
      throw new InvalidGossipPropertyException(
          PREFIX + "verify-node-identity", true, "needs client-auth=need and verify-incoming=true");
    }
    try {
      return of(bundle(name));
    } catch (IllegalArgumentException e) {
      InvalidGossipPropertyException named =
          new InvalidGossipPropertyException(
              PREFIX + "bundle", name, String.valueOf(e.getMessage()));
      named.initCause(e);
      throw named;
    }
  }

  private SslBundle bundle(String name) {
    if (bundles == null) {
      throw new InvalidGossipPropertyException(
          PREFIX + "bundle", name, "needs Spring Boot's SSL bundles, which are switched off");
    }
    try {
      return bundles.getBundle(name);
    } catch (NoSuchSslBundleException e) {
      InvalidGossipPropertyException named =
          new InvalidGossipPropertyException(
              PREFIX + "bundle",
              name,
              "must be one of spring.ssl.bundle.pem or spring.ssl.bundle.jks, which are "
                  + bundles.getBundleNames());
      named.initCause(e);
      throw named;
    }
  }

  private Tls of(SslBundle bundle) {
    return new Tls(
        BundleContext.of(bundle),
        properties.clientAuth() == GossipProperties.ClientAuth.NEED,
        properties.verifyIncoming(),
        properties.verifyOutgoing(),
        properties.peerNames(),
        properties.verifyNodeIdentity());
  }

  /** Returns the certificate that the node shows. It changes when its bundle is reloaded. */
  public static OwnCertificate certificate(
      GossipProperties.Ssl properties, Environment environment, SslBundles bundles) {
    String name = Objects.requireNonNull(properties.bundle());
    OwnCertificate certificate =
        new OwnCertificate(
            name,
            bundles.getBundle(name),
            properties.clientAuth() == GossipProperties.ClientAuth.NEED,
            Binder.get(environment).bind(THRESHOLD, Duration.class).orElse(DEFAULT_THRESHOLD));
    bundles.addBundleUpdateHandler(name, certificate::replaced);
    return certificate;
  }

  /** Gives the node the new certificates whenever the bundle is reloaded. */
  void follow(GossipNode node) {
    String name = properties.bundle();
    if (bundles == null || name == null || name.isBlank()) {
      return;
    }
    bundles.addBundleUpdateHandler(
        name,
        bundle -> {
          try {
            node.protection().tls(of(bundle));
            log.info("Gossip connections now use the new certificates of SSL bundle {}", name);
          } catch (RuntimeException e) {
            log.warn(
                "Gossip connections keep their old certificates, because the reloaded SSL bundle {}"
                    + " (gossip.ssl.bundle) cannot be used: correct the bundle",
                name,
                e);
          }
        });
  }
}
