package io.gossip.applications;

import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.concurrent.ThreadLocalRandom;

/** The ports of one process on loopback: that of its web server, and that of its gossip node. */
record Ports(int http, int gossip) {

  static final String HOST = "127.0.0.1";

  // Below the ports that systems give to outgoing connections, one of which could otherwise take a
  // port while the process starts.
  private static final int FIRST = 12_000;
  private static final int COUNT = 20_000;

  private static int offset = ThreadLocalRandom.current().nextInt(COUNT);

  static Ports free() {
    return new Ports(next(), next());
  }

  /** Returns a port that is free for TCP and UDP, and that no other test here has got. */
  static synchronized int next() {
    for (int tried = 0; tried < COUNT; tried++) {
      int port = FIRST + offset++ % COUNT;
      if (isFree(port)) {
        return port;
      }
    }
    throw new IllegalStateException("no port is free on " + HOST);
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
