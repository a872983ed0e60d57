package io.gossip.internal.address;

import java.net.Inet4Address;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.InterfaceAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.util.ArrayList;
import java.util.Enumeration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * An address of this machine, and the interface that has it.
 *
 * @param index index of the interface; an interface that was created earlier has a lower one
 * @param reachesOthers whether the interface is neither a loopback nor a point-to-point link
 * @param broadcast the address of all hosts in its network; {@code null} if there is none
 */
record LocalAddress(
    String interfaceName,
    int index,
    boolean reachesOthers,
    InetAddress address,
    @Nullable InetAddress broadcast) {

  private static final Logger log = LoggerFactory.getLogger(LocalAddress.class);

  /** Returns the addresses of all interfaces that are up, in the order of the machine. */
  static List<LocalAddress> all() {
    List<LocalAddress> found = new ArrayList<>();
    try {
      Enumeration<NetworkInterface> interfaces = NetworkInterface.getNetworkInterfaces();
      while (interfaces != null && interfaces.hasMoreElements()) {
        addAll(found, interfaces.nextElement());
      }
    } catch (SocketException e) {
      log.warn(
          "Cannot list the network interfaces of this machine. If the gossip node announces a wrong"
              + " address, set gossip.advertise.host (AddressPreference.host)",
          e);
    }
    return List.copyOf(found);
  }

  /** Returns whether an interface of this machine has the address. */
  static boolean isOfThisMachine(InetAddress address) {
    try {
      return NetworkInterface.getByInetAddress(address) != null;
    } catch (SocketException e) {
      log.debug("Cannot find out whether this machine has the address {}", address, e);
      return true; // keeps the address
    }
  }

  private static void addAll(List<LocalAddress> found, NetworkInterface from) {
    try {
      if (!from.isUp()) {
        return;
      }
      boolean reachesOthers = !from.isLoopback() && !from.isPointToPoint();
      for (InterfaceAddress address : from.getInterfaceAddresses()) {
        found.add(
            new LocalAddress(
                from.getName(),
                from.getIndex(),
                reachesOthers,
                address.getAddress(),
                address.getBroadcast()));
      }
    } catch (SocketException e) {
      log.debug("Network interface {} has disappeared", from.getName(), e);
    }
  }

  /**
   * Returns how suitable the address is to be announced if nothing else decides; lower is better.
   */
  int rank() {
    if (address instanceof Inet4Address) {
      return address.isSiteLocalAddress() ? 0 : address.isLinkLocalAddress() ? 4 : 1;
    }
    return isUniqueLocal() ? 2 : 3;
  }

  /**
   * Returns whether others can use the address. The zone of a link-local IPv6 address is valid only
   * on this machine.
   */
  boolean canBeAnnounced() {
    return !address.isAnyLocalAddress()
        && !address.isMulticastAddress()
        && !(address instanceof Inet6Address && address.isLinkLocalAddress());
  }

  private boolean isUniqueLocal() {
    return (address.getAddress()[0] & 0xfe) == 0xfc;
  }
}
