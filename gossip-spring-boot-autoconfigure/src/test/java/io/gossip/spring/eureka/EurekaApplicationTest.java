package io.gossip.spring.eureka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gossip.spring.Cluster;
import io.micrometer.core.instrument.MeterRegistry;
import io.netty.util.NetUtil;
import java.io.IOException;
import java.net.ServerSocket;
import java.net.URI;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.springframework.context.ConfigurableApplicationContext;

class EurekaApplicationTest {

  @AutoClose private final Cluster cluster = new Cluster();

  @Test
  void onlyAMemberWithThePropertyAnswersAlsoAfterARestartAndCountsThat() {
    assertThat(cluster.plain("books").getBeanNamesForType(ClusterInstances.class)).isEmpty();
    ConfigurableApplicationContext seed =
        cluster.plain(
            "seed", "gossip.eureka.port=0", "gossip.eureka.username=a", "gossip.eureka.password=b");
    seed.restart();

    URI apps = URI.create(seed.getBean(EurekaPort.class).url() + "/apps");
    assertThat(apps).hasHost("127.0.0.1");
    assertThatThrownBy(() -> apps.toURL().openStream().close()).hasMessageContaining("401");
    assertThat(
            seed.getBean(MeterRegistry.class)
                .get("gossip.eureka.requests")
                .tag("outcome", "unauthorized")
                .functionCounter()
                .count())
        .isEqualTo(1);
  }

  @Test
  void portThatIsTakenIsNamed() throws IOException {
    try (ServerSocket taken = new ServerSocket(0, 1, NetUtil.LOCALHOST4)) {
      assertThatThrownBy(() -> cluster.plain("seed", "gossip.eureka.port=" + taken.getLocalPort()))
          .rootCause()
          .hasMessageContainingAll("gossip.eureka.port", "'" + taken.getLocalPort() + "'");
    }
  }
}
