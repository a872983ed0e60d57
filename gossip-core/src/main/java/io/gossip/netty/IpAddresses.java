package io.gossip.netty;

import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;

/** Checks and converts IP addresses, without ever asking a name server. */
public final class IpAddresses {

  private IpAddresses() {}

  /** Returns whether a packet can come from this address, so that an answer can go back. */
  public static boolean isSource(InetSocketAddress address) {
    InetAddress host = address.getAddress();
    return host != null
        && address.getPort() != 0
        && !host.isAnyLocalAddress()
        && !host.isMulticastAddress();
  }

  /**
   * Returns the same address without a host name. An IPv4 address mapped into IPv6 becomes IPv4.
   */
  public static InetAddress plain(InetAddress address) {
    try {
      if (address instanceof Inet6Address v6 && v6.getScopeId() != 0) {
        return Inet6Address.getByAddress(null, v6.getAddress(), v6.getScopeId());
      }
      return InetAddress.getByAddress(address.getAddress());
    } catch (UnknownHostException e) {
      throw new IllegalStateException("an address of 4 or 16 bytes must be valid", e);
    }
  }

  /** Does the same for the source of a packet. Creates no object if nothing changes. */
  public static InetSocketAddress plain(InetSocketAddress address) {
    return address.getAddress() instanceof Inet6Address v6 && isMapped(v6.getAddress())
        ? new InetSocketAddress(plain(v6), address.getPort())
        : address;
  }

  private static boolean isMapped(byte[] address) {
    for (int i = 0; i < 10; i++) {
      if (address[i] != 0) {
        return false;
      }
    }
    return address[10] == (byte) 0xff && address[11] == (byte) 0xff;
  }
}
