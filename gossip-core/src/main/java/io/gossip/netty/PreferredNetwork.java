package io.gossip.netty;

import java.net.InetAddress;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import org.jspecify.annotations.Nullable;

/**
 * A preference for some addresses: a network such as {@code 10.0.0.0/8}; or, as in Spring Cloud's
 * {@code spring.cloud.inetutils.preferred-networks}, the beginning of an address ({@code 192.168})
 * or a regular expression for an address ({@code 10\.0\.\d+\.7}).
 */
public final class PreferredNetwork {

  /** The characters of such an expression. A text with any other character can match no address. */
  private static final Pattern ADDRESS_PATTERN =
      Pattern.compile("[0-9a-fA-F.:\\\\*+?\\[\\](){}|^$,-]+");

  private final String text;
  private final @Nullable Cidr network;
  private final @Nullable Pattern pattern;

  private PreferredNetwork(String text, @Nullable Cidr network, @Nullable Pattern pattern) {
    this.text = text;
    this.network = network;
    this.pattern = pattern;
  }

  /**
   * Parses a preference.
   *
   * @throws IllegalArgumentException if the text can match no address
   */
  public static PreferredNetwork parse(String text) {
    try {
      return new PreferredNetwork(text, Cidr.parse(text), null);
    } catch (IllegalArgumentException e) {
      if (!ADDRESS_PATTERN.matcher(text).matches()) {
        throw e;
      }
      try {
        return new PreferredNetwork(text, null, Pattern.compile(text));
      } catch (PatternSyntaxException malformed) {
        e.addSuppressed(malformed);
        throw e;
      }
    }
  }

  public boolean contains(InetAddress address) {
    if (network != null) {
      return network.contains(address);
    }
    String literal = address.getHostAddress();
    return literal.startsWith(text) || (pattern != null && pattern.matcher(literal).matches());
  }

  @Override
  public String toString() {
    return text;
  }
}
