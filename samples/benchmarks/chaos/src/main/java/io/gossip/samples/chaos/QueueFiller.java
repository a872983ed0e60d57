package io.gossip.samples.chaos;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketTimeoutException;
import java.nio.channels.SocketChannel;
import java.util.ArrayList;
import java.util.List;

/** Opens connections that fill the accept queue of a process that does not accept them. */
final class QueueFiller implements AutoCloseable {

  /** Maximum number of connections, which is more than any usual net.core.somaxconn. */
  private static final int MAX_CONNECTIONS = 5_000;

  private static final int FULL_MILLIS = 100;

  private final List<SocketChannel> connections = new ArrayList<>();

  /**
   * Opens connections until the kernel accepts no more.
   *
   * @throws IllegalStateException if the queue is not full after {@value #MAX_CONNECTIONS}
   *     connections
   */
  QueueFiller(int port) {
    InetSocketAddress to = new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
    while (connections.size() < MAX_CONNECTIONS) {
      try {
        SocketChannel connection = SocketChannel.open();
        connections.add(connection);
        connection.socket().connect(to, FULL_MILLIS);
      } catch (SocketTimeoutException e) {
        return;
      } catch (IOException e) {
        close();
        throw new UncheckedIOException(e);
      }
    }
    close();
    throw new IllegalStateException(
        "the accept queue is not full after " + MAX_CONNECTIONS + " connections");
  }

  int size() {
    return connections.size();
  }

  @Override
  public void close() {
    for (SocketChannel connection : connections) {
      try {
        connection.close();
      } catch (IOException e) {
        // it is already closed
      }
    }
  }
}
