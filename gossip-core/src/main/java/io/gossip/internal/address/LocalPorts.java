package io.gossip.internal.address;

import io.gossip.swim.Seed;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The ports that the nodes of one machine share; each node takes the first free one. A seed on this
 * machine with the first port stands for all ports that are in use, because the node on the first
 * port may end, and another node may then take that port.
 *
 * @param first the port that a node tries first
 * @param count how many ports it tries; 1 if the nodes share none
 */
public record LocalPorts(int first, int count) {

  /** The ports of a node that tries only one. */
  public static final LocalPorts NONE = new LocalPorts(0, 1);

  /** Ports that are checked at most. If more are shared, nodes on the other ports are not found. */
  private static final int MAX_CHECKED = 100;

  private static final int TIMEOUT_MILLIS = 200;

  /** Returns whether this seed may stand for several of these ports. */
  boolean mayStandFor(Seed seed) {
    return count > 1 && seed.port() == first;
  }

  /**
   * Returns the ports of this address on which a process listens; the first port if there are none.
   *
   * @param own the address of this node, which needs no check; {@code null} if it is not known
   */
  List<InetSocketAddress> inUse(InetAddress address, @Nullable InetSocketAddress own) {
    List<InetSocketAddress> found = new ArrayList<>();
    for (int i = 0; i < Math.min(count, MAX_CHECKED) && first + i <= 65_535; i++) {
      InetSocketAddress each = new InetSocketAddress(address, first + i);
      if (each.equals(own) || listens(each)) {
        found.add(each);
      }
    }
    return found.isEmpty() ? List.of(new InetSocketAddress(address, first)) : found;
  }

  private static boolean listens(InetSocketAddress address) {
    try (Socket socket = new Socket()) {
      socket.connect(address, TIMEOUT_MILLIS);
      return true;
    } catch (IOException e) {
      return false;
    }
  }
}
