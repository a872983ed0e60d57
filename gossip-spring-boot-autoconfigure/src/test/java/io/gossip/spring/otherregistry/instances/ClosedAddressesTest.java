package io.gossip.spring.otherregistry.instances;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.gossip.spring.discovery.WebAddress;
import java.io.Closeable;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.channels.SocketChannel;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class ClosedAddressesTest {

  /** One after the other, they would take twice the time for which this test waits. */
  private static final int VANISHED = 40;

  private final List<Closeable> sockets = new ArrayList<>();
  private final List<WebAddress> reopened = new CopyOnWriteArrayList<>();
  private final ClosedAddresses closed =
      new ClosedAddresses(address -> true, reopened::add, ClosedAddresses::accepting);

  @AfterEach
  void close() throws IOException {
    closed.destroy();
    for (Closeable each : sockets) {
      each.close();
    }
  }

  @Test
  void addressesThatHaveVanishedDoNotDelayTheOthers() throws IOException {
    for (int i = 0; i < VANISHED; i++) {
      ServerSocket silent = listen();
      for (int queued = 0; queued < 4; queued++) { // until its queue is full
        SocketChannel connection = SocketChannel.open();
        sockets.add(connection);
        connection.configureBlocking(false);
        connection.connect(silent.getLocalSocketAddress());
      }
      close(silent);
    }

    for (int round = 0; round < 2; round++) {
      WebAddress open = close(listen());
      await().untilAsserted(() -> assertThat(reopened).contains(open));
    }
  }

  private ServerSocket listen() throws IOException {
    ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
    sockets.add(socket);
    return socket;
  }

  private WebAddress close(ServerSocket socket) {
    WebAddress address =
        new WebAddress(socket.getInetAddress().getHostAddress(), socket.getLocalPort());
    assertThat(closed.isClosedSince(address, address.identity())).isTrue();
    return address;
  }
}
