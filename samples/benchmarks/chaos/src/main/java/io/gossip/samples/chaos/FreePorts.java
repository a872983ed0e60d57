package io.gossip.samples.chaos;

import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;

/**
 * Finds ports for processes that are about to start. A process binds its port only seconds later.
 * So the ports are taken in turn, and lie below those that the system gives to other sockets.
 */
public final class FreePorts {
  private static final int FIRST = 12_000;
  private static final int COUNT = 20_000;

  private static int offset = ThreadLocalRandom.current().nextInt(COUNT);

  private FreePorts() {}

  /** Returns this many ports of loopback, each free for TCP and UDP. */
  public static synchronized List<Integer> find(int count) {
    List<Integer> ports = new ArrayList<>();
    for (int tried = 0; ports.size() < count && tried < COUNT; tried++) {
      int port = FIRST + offset++ % COUNT;
      if (isFree(port)) {
        ports.add(port);
      }
    }
    if (ports.size() < count) {
      throw new IllegalStateException(
          "fewer than %d ports from %d to %d are free".formatted(count, FIRST, FIRST + COUNT - 1));
    }
    return ports;
  }

  private static boolean isFree(int port) {
    InetSocketAddress address = new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
    try (ServerSocket tcp = new ServerSocket();
        DatagramSocket udp = new DatagramSocket(address)) {
      tcp.bind(address);
      return true;
    } catch (IOException inUse) {
      return false;
    }
  }
}
