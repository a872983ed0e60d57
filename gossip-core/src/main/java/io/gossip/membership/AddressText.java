package io.gossip.membership;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Writes addresses in the usual text form. It never asks a name server. */
public final class AddressText {

  private static final String BYTE = "(?:25[0-5]|2[0-4]\\d|1\\d\\d|[1-9]?\\d)";

  /** Matches only IP addresses, for which the JDK asks no name server. */
  private static final Pattern AT_END =
      Pattern.compile(
          " at ((?:" + BYTE + "\\.){3}" + BYTE + "|\\[[0-9a-f]*:[0-9a-f:]+]):(\\d{1,5})$");

  private AddressText() {}

  /** Returns an address as text, for example {@code 10.0.0.1:7946} or {@code [fd00::1]:7946}. */
  public static String of(InetSocketAddress address) {
    InetAddress host = address.getAddress();
    return of(host == null ? address.getHostString() : host.getHostAddress(), address.getPort());
  }

  /** Returns a host and a port as text. The host is a name, or an address without brackets. */
  public static String of(String host, int port) {
    return (host.indexOf(':') < 0 ? host : "[" + host + "]") + ":" + port;
  }

  /** Reads the address of a sentence that ends like {@code at 10.0.0.1:7946}; else {@code null}. */
  public static @Nullable InetSocketAddress atEndOf(String sentence) {
    Matcher found = AT_END.matcher(sentence);
    try {
      return found.find()
          ? new InetSocketAddress(
              InetAddress.getByName(found.group(1)), Integer.parseInt(found.group(2)))
          : null;
    } catch (UnknownHostException | IllegalArgumentException e) {
      return null; // it only looks like an address
    }
  }
}
