package io.gossip.wire;

import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The rules that several messages share. Each returns what is wrong, or {@code null}. */
final class MessageRules {

  private MessageRules() {}

  static @Nullable String handle(long handle) {
    return handle == 0 ? "a handle of 0" : null;
  }

  static @Nullable String version(long version) {
    return version < 0 || version > Limits.MAX_STATE_VERSION
        ? "a state version out of range"
        : null;
  }

  /** Checks that a text has at most {@code maxBytes} bytes and no control characters. */
  static @Nullable String text(String text, int maxBytes) {
    int length = Utf8.length(text);
    if (length < 0) {
      return "text with half a surrogate pair";
    }
    if (length > maxBytes) {
      return "text of more than " + maxBytes + " bytes";
    }
    for (int i = 0; i < text.length(); i++) {
      if (Character.isISOControl(text.charAt(i))) {
        return "text with a control character";
      }
    }
    return null;
  }

  static @Nullable String generation(long generation) {
    return generation < 0 || generation > Limits.MAX_GENERATION
        ? "a generation out of range"
        : null;
  }

  /** Checks that a packet can be sent to this address, and reaches only one host there. */
  static @Nullable String address(InetSocketAddress address) {
    InetAddress host = address.getAddress();
    if (host == null) {
      return "an unresolved address";
    }
    if (host.isAnyLocalAddress() || host.isMulticastAddress() || isBroadcast(host)) {
      return "a wildcard, multicast or broadcast address";
    }
    return address.getPort() == 0 ? "port 0" : null;
  }

  private static boolean isBroadcast(InetAddress host) {
    return host instanceof Inet4Address && ByteBuffer.wrap(host.getAddress()).getInt() == -1;
  }

  static @Nullable String addresses(List<InetSocketAddress> addresses, int most, String what) {
    if (addresses.size() > most) {
      return "more than " + most + " " + what;
    }
    for (int i = 0; i < addresses.size(); i++) {
      String problem = address(addresses.get(i));
      if (problem != null) {
        return problem;
      }
    }
    return null;
  }

  static @Nullable String range(long from, long to) {
    return Long.compareUnsigned(from, to) > 0 ? "a range that ends before it begins" : null;
  }

  static @Nullable String first(@Nullable String... violations) {
    for (String violation : violations) {
      if (violation != null) {
        return violation;
      }
    }
    return null;
  }
}
