package io.gossip.spring.lifecycle;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;

/** The wait for a web server that listens already, but does not answer yet. */
final class FirstAnswer {

  private static final int CONNECT_MILLIS = 2_000;

  /** A request to the server itself, which reaches no application (RFC 9110, 9.3.7). */
  private static final String REQUEST =
      "OPTIONS * HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n";

  private FirstAnswer() {}

  /**
   * Waits until the server reacts to a request, or the thread is interrupted. Any reaction counts:
   * a port with TLS may just close the connection.
   *
   * @return {@code false} if there was no connection
   */
  static boolean await(InetSocketAddress server) {
    while (true) {
      boolean isConnected = false;
      try (SocketChannel channel = SocketChannel.open()) {
        channel.socket().connect(server, CONNECT_MILLIS);
        isConnected = true;
        channel.write(StandardCharsets.US_ASCII.encode(REQUEST));
        channel.read(ByteBuffer.allocate(1024));
        return true;
      } catch (SocketTimeoutException e) {
        // On loopback, this means that the server's backlog is full. Elsewhere it may be a
        // firewall.
        if (!server.getAddress().isLoopbackAddress()) {
          return false;
        }
      } catch (IOException e) {
        return isConnected;
      }
    }
  }
}
