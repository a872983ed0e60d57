package io.gossip.spring.keys;

import io.gossip.spring.support.tasks.BackgroundLifecycle;
import java.security.KeyStore;
import java.security.KeyStoreException;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.ssl.SslBundle;

/**
 * The certificate that this application shows on its streams. Tells until when it is valid, and
 * logs a warning each day when it expires soon. Thread-safe.
 */
public final class OwnCertificate extends BackgroundLifecycle {

  private static final Logger log = LoggerFactory.getLogger(OwnCertificate.class);

  private static final Duration INTERVAL = Duration.ofDays(1);
  private static final String SERVER_USAGE = "1.3.6.1.5.5.7.3.1";
  private static final String CLIENT_USAGE = "1.3.6.1.5.5.7.3.2";
  private static final String ANY_USAGE = "2.5.29.37.0";

  private final String bundleName;
  private final boolean mutual;
  private final Duration threshold;
  private final Clock clock;
  private @Nullable X509Certificate certificate;

  /**
   * Creates the certificate of an SSL bundle.
   *
   * @param mutual whether both ends of a stream show their certificate
   * @param threshold remaining time of validity below which a warning is logged
   */
  public OwnCertificate(String bundleName, SslBundle bundle, boolean mutual, Duration threshold) {
    this(bundleName, bundle, mutual, threshold, Clock.systemUTC());
  }

  OwnCertificate(
      String bundleName, SslBundle bundle, boolean mutual, Duration threshold, Clock clock) {
    super("gossip-certificate");
    this.bundleName = bundleName;
    this.mutual = mutual;
    this.threshold = threshold;
    this.clock = clock;
    this.certificate = find(bundle);
  }

  /** Returns until when the certificate is valid; {@code null} if the bundle has none. */
  public synchronized @Nullable Instant notAfter() {
    return certificate == null ? null : end(certificate);
  }

  /** Takes the new certificate after the bundle has been loaded again. */
  public synchronized void replaced(SslBundle bundle) {
    certificate = find(bundle);
    check();
  }

  @Override
  protected void begin() {
    check();
    background.repeat(this::check, INTERVAL, INTERVAL);
  }

  /** Logs a warning or an error if the certificate has a problem, or will have one soon. */
  synchronized void check() {
    X509Certificate own = certificate;
    if (own == null) {
      return;
    }
    Instant now = clock.instant();
    Instant begin = own.getNotBefore().toInstant();
    Instant end = end(own);
    if (now.isBefore(begin)) {
      log.warn(
          "The certificate of SSL bundle {} is not valid before {}: other members refuse new gossip"
              + " streams. Check this host's clock",
          bundleName,
          begin);
    } else if (!now.isBefore(end)) {
      log.error(
          "The certificate of SSL bundle {} expired at {}: other members refuse new gossip streams."
              + " Put a new one in its place",
          bundleName,
          end);
    } else if (now.plus(threshold).isAfter(end)) {
      log.warn(
          "The certificate of SSL bundle {} expires in {} days, at {}: put a new one in its place,"
              + " or other members refuse new gossip streams from then on",
          bundleName,
          Duration.between(now, end).toDays(),
          end);
    }
    String role = missingRole(own);
    if (mutual && !role.isEmpty()) {
      log.warn(
          "The certificate of SSL bundle {} is not for TLS {} (extended key usage), and a member is"
              + " both server and client: others refuse it. Have it issued for both",
          bundleName,
          role);
    }
  }

  private static String missingRole(X509Certificate own) {
    try {
      List<String> usage = own.getExtendedKeyUsage();
      if (usage == null || usage.contains(ANY_USAGE)) {
        return "";
      }
      return usage.contains(SERVER_USAGE)
          ? usage.contains(CLIENT_USAGE) ? "" : "clients"
          : "servers";
    } catch (CertificateParsingException e) {
      return "";
    }
  }

  private static Instant end(X509Certificate certificate) {
    return certificate.getNotAfter().toInstant();
  }

  /** Returns the certificate that expires first, if several could be shown. */
  public static @Nullable X509Certificate find(SslBundle bundle) {
    KeyStore store = bundle.getStores().getKeyStore();
    if (store == null) {
      return null;
    }
    try {
      String alias = bundle.getKey().getAlias();
      List<String> aliases =
          new ArrayList<>(alias == null ? Collections.list(store.aliases()) : List.of(alias));
      X509Certificate first = null;
      for (String each : aliases) {
        if (store.isKeyEntry(each)
            && store.getCertificate(each) instanceof X509Certificate found
            && (first == null || end(found).isBefore(end(first)))) {
          first = found;
        }
      }
      return first;
    } catch (KeyStoreException e) {
      log.debug("Could not read the certificate of an SSL bundle", e);
      return null;
    }
  }
}
