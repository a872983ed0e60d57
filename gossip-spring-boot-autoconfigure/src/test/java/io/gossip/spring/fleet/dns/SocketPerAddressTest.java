package io.gossip.spring.fleet.dns;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.gossip.spring.Cluster;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.Inet4Address;
import java.net.InetAddress;
import org.junit.jupiter.api.Test;

class SocketPerAddressTest {

  /** The kernel would answer a client at loopback from loopback. No packet leaves the machine. */
  @Test
  void aServerAtAllAddressesAnswersFromTheOneThatWasAsked() throws IOException {
    InetAddress second =
        SocketPerAddress.ofThisMachine().stream()
            .filter(each -> each instanceof Inet4Address && !each.isLoopbackAddress())
            .findFirst()
            .orElse(null);
    assumeTrue(second != null, "this machine has only loopback");
    try (ServedView served = new ServedView();
        DatagramSocket client = new DatagramSocket(0, InetAddress.getLoopbackAddress())) {
      DnsServer server =
          new DnsServer(
              new GossipDnsProperties(0, "0.0.0.0", "gossip.internal"), served.listed, () -> false);
      server.start();
      try {
        client.setSoTimeout(20_000);
        await()
            .atMost(Cluster.PATIENCE)
            .untilAsserted(() -> {
              byte[] query = ServedView.query();
              client.send(new DatagramPacket(query, query.length, second, server.port()));
              DatagramPacket answer = new DatagramPacket(new byte[512], 512);
              client.receive(answer);
              assertThat(answer.getAddress()).isEqualTo(second);
            });
      } finally {
        server.stop();
      }
    }
  }
}
