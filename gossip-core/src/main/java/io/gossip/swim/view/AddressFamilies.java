package io.gossip.swim.view;

import java.net.Inet4Address;
import java.net.InetSocketAddress;

/** The families of addresses: IPv4 and IPv6. */
public final class AddressFamilies {

  private AddressFamilies() {}

  /** Returns the name of the family of an address. */
  public static String of(InetSocketAddress address) {
    return address.getAddress() instanceof Inet4Address ? "IPv4" : "IPv6";
  }

  /**
   * Returns whether two addresses are of different families. A loopback address differs from none:
   * it says nothing about the network of its machine.
   */
  public static boolean differ(InetSocketAddress one, InetSocketAddress other) {
    return !of(one).equals(of(other))
        && !one.getAddress().isLoopbackAddress()
        && !other.getAddress().isLoopbackAddress();
  }
}
