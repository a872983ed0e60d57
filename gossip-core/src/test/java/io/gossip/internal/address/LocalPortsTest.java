package io.gossip.internal.address;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LocalPortsTest {

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void portInUseIsCheckedWithAConnectionUnlessItIsTheOwn(boolean isOwn) throws IOException {
    InetAddress loopback = InetAddress.getLoopbackAddress();
    try (ServerSocketChannel server = ServerSocketChannel.open()) {
      server.bind(new InetSocketAddress(loopback, 0)).configureBlocking(!isOwn);
      InetSocketAddress address = new InetSocketAddress(loopback, server.socket().getLocalPort());
      LocalPorts ports = new LocalPorts(address.getPort(), 1);

      assertThat(ports.inUse(loopback, isOwn ? address : null)).containsExactly(address);

      try (SocketChannel check = server.accept()) {
        assertThat(check == null).isEqualTo(isOwn);
      }
    }
  }
}
