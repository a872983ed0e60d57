package io.gossip.netty;

import io.gossip.membership.OneLine;
import java.util.List;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import org.jspecify.annotations.Nullable;

/**
 * Decides which address of the machine a node announces.
 *
 * @param host announced as it is, if set: an IP address, or a name that is resolved at the start
 * @param port announced instead of the port that the node listens on, if set; for port mappings
 * @param preferredNetworks in order of preference, IPv4 or IPv6: CIDRs ({@code 10.0.0.0/8}), or, as
 *     in Spring Cloud's InetUtils, beginnings of addresses ({@code 192.168}) and regular
 *     expressions for addresses; may be empty
 * @param ignoredInterfaces regular expressions; an interface whose name matches one is announced
 *     only if the route to a seed leads through it
 * @param family the kind of address to announce
 */
public record AddressPreference(
    @Nullable String host,
    @Nullable Integer port,
    List<String> preferredNetworks,
    List<String> ignoredInterfaces,
    Family family) {

  /**
   * Checks the networks, the expressions and the port.
   *
   * @throws IllegalArgumentException if one of them is not valid; the message names it
   */
  public AddressPreference {
    if (host != null && host.isBlank()) {
      throw new IllegalArgumentException("host must not be blank");
    }
    if (port != null && (port < 1 || port > 65535)) {
      throw new IllegalArgumentException("port must be 1 to 65535, but was " + port);
    }
    preferredNetworks = List.copyOf(preferredNetworks);
    for (String network : preferredNetworks) {
      try {
        PreferredNetwork.parse(network);
      } catch (IllegalArgumentException e) {
        throw new IllegalArgumentException("preferredNetworks: " + e.getMessage(), e);
      }
    }
    ignoredInterfaces = List.copyOf(ignoredInterfaces);
    for (String expression : ignoredInterfaces) {
      try {
        Pattern.compile(expression);
      } catch (PatternSyntaxException e) {
        throw new IllegalArgumentException(
            "ignoredInterfaces: " + OneLine.of(e.getPattern()) + ": " + e.getDescription(), e);
      }
    }
  }

  /** The kinds of addresses. */
  public enum Family {
    /**
     * The kind that the route to the first seed uses, otherwise IPv4 if there is an IPv4 address.
     */
    AUTO,
    /** IPv4 only. */
    IPV4,
    /** IPv6 only. */
    IPV6
  }

  /** Names of the interfaces that containers, hypervisors and tunnels create. */
  public static final List<String> VIRTUAL_INTERFACES =
      List.of("docker.*", "podman.*", "cni.*", "veth.*", "br-.*", "virbr.*", "vboxnet.*", "utun.*");

  /**
   * Returns the default: the address that the kernel uses to reach the first seed, and the port
   * that the node listens on.
   */
  public static AddressPreference automatic() {
    return new AddressPreference(null, null, List.of(), VIRTUAL_INTERFACES, Family.AUTO);
  }
}
