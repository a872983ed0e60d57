package io.gossip.swim;

import io.gossip.membership.OneLine;
import java.net.IDN;
import java.net.Inet6Address;
import java.text.Normalizer;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Reads seeds from configured text. A scheme, quotes, the brackets of a list, a byte-order mark and
 * full-width characters are accepted, because the meaning stays clear. Any other text that is not
 * {@code host[:port]} is refused.
 */
final class SeedText {

  private static final Pattern SEPARATOR = Pattern.compile("[,;\\s]+");
  private static final Pattern SCHEME = Pattern.compile("^[A-Za-z][A-Za-z0-9+.-]*://");
  private static final Pattern QUOTES =
      Pattern.compile("^[\"'\\p{Pi}\\p{Pf}„]+|[\"'\\p{Pi}\\p{Pf}]+$");

  /** The brackets of a list, as Helm and Terraform write it. Spring may have split it at commas. */
  private static final Pattern LIST_BRACKETS =
      Pattern.compile("^\\[(?=[\"']|[^:\\]]*(:[0-9]+)?]?$)|(?<=[\"'])]$");

  private static final Pattern END_OF_LIST = Pattern.compile("^([^:\\[\\]]*(:[0-9]+)?)]$");

  private static final Pattern NAME =
      Pattern.compile("[A-Za-z0-9_-]{1,63}(\\.[A-Za-z0-9_-]{1,63})*\\.?");
  private static final Pattern ENDS_IN_NUMBER = Pattern.compile("(.*\\.)?[0-9]+\\.?");
  private static final Pattern IPV4 =
      Pattern.compile("((25[0-5]|2[0-4][0-9]|1[0-9][0-9]|[1-9]?[0-9])(\\.(?!$)|$)){4}");
  private static final Pattern PORT = Pattern.compile("[0-9]{1,5}");
  private static final int LONGEST_NAME = 253;
  private static final int COLONS_OF_A_FULL_ADDRESS = 7;

  private final String text;
  private final int defaultPort;

  private SeedText(String text, int defaultPort) {
    this.text = text;
    this.defaultPort = defaultPort;
  }

  /** Reads the one seed in this text. */
  static Seed one(String text, int defaultPort) {
    return new SeedText(text, defaultPort).seed(plain(text).strip());
  }

  /** Reads all seeds in this text; returns an empty list if it is blank. */
  static List<Seed> all(String text, int defaultPort) {
    List<Seed> seeds = new ArrayList<>();
    for (String inList : SEPARATOR.split(plain(text), -1)) {
      String part =
          END_OF_LIST.matcher(LIST_BRACKETS.matcher(inList).replaceAll("")).replaceAll("$1");
      if (!part.isEmpty()) {
        seeds.add(new SeedText(text, defaultPort).seed(part));
      }
    }
    return List.copyOf(seeds);
  }

  /**
   * Replaces full-width and other compatibility characters by ordinary ones, and removes invisible
   * ones.
   */
  private static String plain(String text) {
    if (isAscii(text)) {
      return text; // saves each start the tables of Unicode
    }
    StringBuilder plain = new StringBuilder(text.length());
    Normalizer.normalize(text, Normalizer.Form.NFKC)
        .codePoints()
        .filter(c -> Character.getType(c) != Character.FORMAT)
        .forEach(plain::appendCodePoint);
    return plain.toString();
  }

  private Seed seed(String part) {
    String seed = QUOTES.matcher(part).replaceAll("");
    String bare = SCHEME.matcher(seed).replaceFirst("");
    if (!bare.equals(seed) && bare.endsWith("/")) {
      bare = bare.substring(0, bare.length() - 1);
    }
    int closing = bare.indexOf(']');
    if (bare.startsWith("[") && closing > 0) {
      String rest = bare.substring(closing + 1);
      if (!rest.isEmpty() && !rest.startsWith(":")) {
        throw malformed();
      }
      return seed(bare.substring(1, closing), rest);
    }
    int first = bare.indexOf(':');
    int last = bare.lastIndexOf(':');
    boolean hasPort = first == last || isFullAddress(bare.substring(0, last));
    return first < 0 || !hasPort
        ? seed(bare, "")
        : seed(bare.substring(0, last), bare.substring(last));
  }

  /**
   * Returns whether the text is an IPv6 address with all eight groups. What follows it can only be
   * a port.
   */
  private static boolean isFullAddress(String text) {
    return text.chars().filter(c -> c == ':').count() == COLONS_OF_A_FULL_ADDRESS
        && !text.contains("::")
        && isIpv6(text);
  }

  private Seed seed(String host, String colonAndPort) {
    return new Seed(host(host), colonAndPort.isEmpty() ? defaultPort : port(colonAndPort));
  }

  private int port(String colonAndPort) {
    String digits = colonAndPort.substring(1);
    if (!PORT.matcher(digits).matches()) {
      throw malformed();
    }
    return Integer.parseInt(digits);
  }

  private String host(String host) {
    if (host.indexOf(':') >= 0) {
      String address = host.replace("%25", "%"); // as it is written in URLs
      if (isIpv6(address)) {
        return address;
      }
      throw malformed();
    }
    String name = ascii(host);
    boolean isAddress = ENDS_IN_NUMBER.matcher(name).matches();
    if (name.length() > LONGEST_NAME || !(isAddress ? IPV4 : NAME).matcher(name).matches()) {
      throw malformed();
    }
    return name;
  }

  private String ascii(String name) {
    if (isAscii(name)) {
      return name;
    }
    try {
      return IDN.toASCII(name);
    } catch (IllegalArgumentException e) {
      IllegalArgumentException malformed = malformed();
      malformed.initCause(e);
      throw malformed;
    }
  }

  private static boolean isAscii(String text) {
    return text.chars().allMatch(c -> c < 0x80);
  }

  /** Returns whether a text with a colon is an IPv6 address, with or without a zone. */
  private static boolean isIpv6(String text) {
    int zone = text.indexOf('%');
    if (zone == text.length() - 1) {
      return false;
    }
    try {
      Inet6Address.ofLiteral("[" + (zone < 0 ? text : text.substring(0, zone)) + "]");
      return true;
    } catch (IllegalArgumentException e) {
      return false;
    }
  }

  private IllegalArgumentException malformed() {
    return new IllegalArgumentException(
        "seed must be host[:port], but was '" + OneLine.of(text) + "'");
  }
}
