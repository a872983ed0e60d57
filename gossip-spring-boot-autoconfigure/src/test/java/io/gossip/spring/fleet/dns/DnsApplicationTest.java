package io.gossip.spring.fleet.dns;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.gossip.spring.Cluster;
import io.micrometer.core.instrument.MeterRegistry;
import io.netty.util.NetUtil;
import java.io.IOException;
import java.net.DatagramSocket;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.springframework.context.ConfigurableApplicationContext;

class DnsApplicationTest {

  @AutoClose private final Cluster cluster = new Cluster();

  @Test
  void memberAnswersForItsDomainAlsoAfterARestartAndCountsThat() {
    ConfigurableApplicationContext books =
        cluster.plain(
            "books",
            "gossip.instance.port=81",
            "gossip.instance.host=localhost",
            "gossip.dns.port=");
    assertThat(books.getBeanNamesForType(DnsServer.class)).isEmpty();
    ConfigurableApplicationContext edge =
        cluster.plain("edge", "gossip.dns.port=0", "gossip.dns.domain=service.consul");
    edge.restart();
    Programs.assumeInstalled("dig");
    int port = edge.getBean(DnsServer.class).port();
    await()
        .atMost(Cluster.PATIENCE)
        .untilAsserted(() ->
            assertThat(Programs.dig(port, "+short books.service.consul")).isEqualTo("127.0.0.1"));
    assertThat(
            edge.getBean(MeterRegistry.class)
                .get("gossip.dns.queries")
                .tag("outcome", "noerror")
                .functionCounter()
                .count())
        .isEqualTo(1);
  }

  @Test
  void portThatIsTakenForUdpAndAWrongDomainAreNamed() throws IOException {
    try (DatagramSocket taken = new DatagramSocket(0, NetUtil.LOCALHOST4)) {
      assertThatThrownBy(() -> cluster.plain("edge", "gossip.dns.port=" + taken.getLocalPort()))
          .rootCause()
          .hasMessageContainingAll("gossip.dns.port", "'" + taken.getLocalPort() + "'");
    }
    assertThatThrownBy(() -> cluster.plain("edge", "gossip.dns.port=0", "gossip.dns.domain=a..b"))
        .rootCause()
        .hasMessageContainingAll("gossip.dns.domain", "'a..b'");
  }
}
