package io.gossip.spring.revocation;

import io.gossip.GossipNode;
import io.gossip.crypto.Authority;
import io.gossip.revocation.Revocation;
import io.gossip.revocation.RevocationSource;
import io.gossip.spring.GossipNodeCustomizer;
import io.gossip.spring.GossipProperties;
import io.gossip.spring.diagnostics.InvalidGossipPropertyException;
import io.gossip.spring.diagnostics.PropertyRules;
import io.gossip.spring.keys.OwnCertificate;
import io.gossip.spring.lifecycle.ServiceAnnouncement;
import io.gossip.spring.node.AuthorityFactory;
import io.gossip.spring.node.BundleContext;
import io.gossip.spring.node.GeneratedIdentity;
import io.gossip.spring.revocation.GossipRevocationProperties.WhenStale;
import io.gossip.spring.service.RevocationObserver;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.BeanFactoryUtils;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.ssl.SslBundle;
import org.springframework.boot.ssl.SslBundles;
import org.springframework.context.ApplicationContext;
import org.springframework.core.env.Environment;
import org.springframework.util.StringUtils;

/** Sets up revocation from the properties and the beans of the application. */
public final class RevocationFactory {

  static final String AUTHORITY = "gossip.revocation.authority";

  private static final String PREFIX = "gossip.revocation.";
  private static final Logger log = LoggerFactory.getLogger(RevocationFactory.class);

  private RevocationFactory() {}

  /** This is no condition, which would miss a source that a later auto-configuration defines. */
  public static boolean isInUse(ApplicationContext context) {
    return StringUtils.hasText(context.getEnvironment().getProperty(AUTHORITY))
        || hasSource(context);
  }

  /** Returns what gives a node the authority of the revocations, if there is one. */
  public static GossipNodeCustomizer authority(
      Environment environment, Supplier<@Nullable SslBundles> bundles) {
    return builder -> {
      Authority authority =
          AuthorityFactory.of(AUTHORITY, environment.getProperty(AUTHORITY), bundles.get());
      if (authority != null) {
        builder.revocationAuthority(authority);
      }
    };
  }

  /** Returns the monitor; {@code null} if revocation is not in use. */
  public static @Nullable RevocationMonitor monitor(GossipNode node, ApplicationContext context) {
    Binder binder = Binder.get(context.getEnvironment());
    if (!isInUse(context)) {
      checkUnused(binder);
      return null;
    }
    GossipRevocationProperties properties =
        binder.bindOrCreate("gossip.revocation", GossipRevocationProperties.class);
    if (node.id().equals(context.getBean(GeneratedIdentity.class).id())) {
      GeneratedIds.announce(node);
    }
    checkTimes(properties);
    String bundle = context.getBean(GossipProperties.class).ssl().bundle();
    if (node.protection().hasTls() && bundle != null && !bundle.isBlank()) {
      announceCertificate(node, bundle, context.getBean(SslBundles.class));
    }
    return new RevocationMonitor(
        node,
        properties,
        hasSource(context) ? () -> askAll(context) : null,
        context.getBean(ServiceAnnouncement.class),
        context.getBeanProvider(RevocationObserver.class));
  }

  private static boolean hasSource(ApplicationContext context) {
    return BeanFactoryUtils.beanNamesForTypeIncludingAncestors(context, RevocationSource.class)
            .length
        > 0;
  }

  /** Looks the sources up late, so that they can inject {@code ClusterRevocations}. */
  private static List<Revocation> askAll(ApplicationContext context) throws Exception {
    List<Revocation> all = new ArrayList<>();
    for (RevocationSource source : context.getBeanProvider(RevocationSource.class)) {
      all.addAll(Objects.requireNonNull(source.revocations(), "it has returned null"));
    }
    return all;
  }

  private static void checkUnused(Binder binder) {
    String rule = "needs " + AUTHORITY + " or a RevocationSource bean";
    if (binder.bind(PREFIX + "when-stale", WhenStale.class).orElse(null) == WhenStale.REFUSE) {
      throw new InvalidGossipPropertyException(PREFIX + "when-stale", "refuse", rule);
    }
    String file = binder.bind(PREFIX + "file", String.class).orElse(null);
    if (file != null && !file.isBlank()) {
      throw new InvalidGossipPropertyException(PREFIX + "file", file, rule);
    }
  }

  private static void checkTimes(GossipRevocationProperties properties) {
    PropertyRules.positive(PREFIX + "source-timeout", properties.sourceTimeout());
    PropertyRules.notNegative(PREFIX + "startup-timeout", properties.startupTimeout());
    if (properties.interval().toSeconds() < 1) {
      throw new InvalidGossipPropertyException(
          PREFIX + "interval", properties.interval(), "must be at least 1s");
    }
    if (properties.staleAfter().compareTo(properties.interval().multipliedBy(2)) < 0) {
      throw new InvalidGossipPropertyException(
          PREFIX + "stale-after",
          properties.staleAfter(),
          "must be at least twice " + PREFIX + "interval");
    }
  }

  private static void announceCertificate(GossipNode node, String name, SslBundles bundles) {
    announce(node, bundles.getBundle(name));
    bundles.addBundleUpdateHandler(
        name,
        bundle -> {
          try {
            BundleContext.of(bundle); // if this fails, streams keep the old certificate too
            announce(node, bundle);
          } catch (RuntimeException e) {
            log.warn(
                "This member still announces its old certificate: correct the SSL bundle {}",
                name,
                e);
          }
        });
  }

  private static void announce(GossipNode node, SslBundle bundle) {
    X509Certificate own = OwnCertificate.find(bundle);
    if (own != null) {
      node.revocations().announce(own);
    }
  }
}
