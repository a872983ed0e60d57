package io.gossip.spring.node;

import io.gossip.netty.AddressPreference;
import io.gossip.spring.GossipProperties;
import io.gossip.spring.diagnostics.InvalidGossipPropertyException;
import io.gossip.spring.diagnostics.PropertyRules;
import java.util.ArrayList;
import java.util.List;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.Environment;

/**
 * Reads which address to announce, from {@code gossip.advertise.*} and from {@code
 * spring.cloud.inetutils.*}, which many applications have set for other registries.
 */
final class AddressPreferences {

  private static final String INET_UTILS = "spring.cloud.inetutils.";

  /** Private IPv4 networks (RFC 1918), which Java calls site-local. */
  private static final List<String> SITE_LOCAL =
      List.of("10.0.0.0/8", "172.16.0.0/12", "192.168.0.0/16");

  private AddressPreferences() {}

  /**
   * Returns the preference.
   *
   * @throws InvalidGossipPropertyException if a property has an invalid value
   */
  static AddressPreference of(GossipProperties.Advertise advertise, Environment environment) {
    if (advertise.host() != null) {
      PropertyRules.plain("gossip.advertise.host", advertise.host());
    }
    Integer port = advertise.port();
    if (port != null) {
      PropertyRules.between("gossip.advertise.port", port, 1, 65_535);
    }
    List<String> networks = advertise.preferredNetworks();
    String networksProperty = "gossip.advertise.preferred-networks";
    if (networks.isEmpty()) {
      networks = list(environment, "preferred-networks");
      networksProperty = INET_UTILS + "preferred-networks";
    }
    if (networks.isEmpty()
        && Binder.get(environment)
            .bind(INET_UTILS + "use-only-site-local-interfaces", Boolean.class)
            .orElse(false)) {
      networks = SITE_LOCAL;
    }
    List<String> ignored = list(environment, "ignored-interfaces");
    check(networksProperty, networks, List.of());
    check("gossip.advertise.ignored-interfaces", List.of(), advertise.ignoredInterfaces());
    check(INET_UTILS + "ignored-interfaces", List.of(), ignored);
    List<String> allIgnored = new ArrayList<>(advertise.ignoredInterfaces());
    allIgnored.addAll(ignored);
    return new AddressPreference(advertise.host(), port, networks, allIgnored, advertise.family());
  }

  private static List<String> list(Environment environment, String name) {
    return Binder.get(environment)
        .bind(INET_UTILS + name, Bindable.listOf(String.class))
        .orElse(List.of());
  }

  private static void check(String property, List<String> networks, List<String> interfaces) {
    try {
      new AddressPreference(null, null, networks, interfaces, AddressPreference.Family.AUTO);
    } catch (IllegalArgumentException e) {
      InvalidGossipPropertyException named =
          new InvalidGossipPropertyException(
              property,
              String.join(",", networks.isEmpty() ? interfaces : networks),
              networks.isEmpty()
                  ? "must be regular expressions for names of network interfaces"
                  : "must be networks such as 10.0.0.0/8, or beginnings of addresses");
      named.initCause(e);
      throw named;
    }
  }
}
