package io.gossip.swim;

import io.gossip.membership.AddressText;
import io.gossip.membership.OneLine;
import java.util.List;

/**
 * An address where a node asks to be taken into the cluster: a host name or literal address, and a
 * port.
 *
 * @param host as configured, without brackets; all addresses that it resolves to are asked
 * @param port 1 to 65535
 */
public record Seed(String host, int port) {

  /**
   * Checks the seed.
   *
   * @throws IllegalArgumentException if the host is blank or contains blanks, brackets or control
   *     characters, or if the port is out of range
   */
  public Seed {
    if (host.isBlank()) {
      throw new IllegalArgumentException("seed must name a host");
    }
    if (!host.chars().allMatch(Seed::isAllowedInHost)) {
      throw new IllegalArgumentException(
          "seed host must not contain blanks, brackets or control characters, but was '"
              + OneLine.of(host)
              + "'");
    }
    if (port < 1 || port > 65535) {
      throw new IllegalArgumentException("seed port must be 1 to 65535, but was " + port);
    }
  }

  /**
   * Reads {@code host}, {@code host:port}, {@code [v6]}, {@code [v6]:port} or a bare IPv6 literal.
   * A scheme, as in {@code tcp://host:port}, is ignored.
   *
   * @throws IllegalArgumentException if the text has none of these forms
   */
  public static Seed parse(String text, int defaultPort) {
    return SeedText.one(text, defaultPort);
  }

  /**
   * Reads any number of seeds, separated by commas, semicolons or blanks. Each one has a form that
   * {@link #parse} accepts.
   *
   * @return an empty list if the text is blank
   * @throws IllegalArgumentException if one of the seeds is malformed
   */
  public static List<Seed> parseAll(String text, int defaultPort) {
    return SeedText.all(text, defaultPort);
  }

  /** Returns whether the host must be looked up, because it is not a literal address. */
  public boolean isName() {
    if (host.indexOf(':') >= 0) {
      return false;
    }
    String last = host.substring(host.lastIndexOf('.') + 1);
    return !last.chars().allMatch(c -> c >= '0' && c <= '9');
  }

  private static boolean isAllowedInHost(int c) {
    return !Character.isWhitespace(c) && !Character.isISOControl(c) && c != '[' && c != ']';
  }

  @Override
  public String toString() {
    return AddressText.of(host, port);
  }
}
