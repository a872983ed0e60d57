package io.gossip.spring.support.isolation;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.GossipNode;
import io.gossip.NodeReport;
import io.gossip.spring.Cluster;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.core.env.Environment;

/** A typical test of an application, with the seeds of production in its environment. */
@SpringBootTest(
    classes = Cluster.Application.class,
    properties = {
      "server.port=0",
      "spring.main.banner-mode=off",
      "spring.profiles.active=isolated"
    })
class ApplicationUnderTestTest {

  private static final String SEEDS = "gossip.seeds";

  @Autowired private GossipNode node;

  @BeforeAll
  static void setProductionSeeds() {
    System.setProperty(SEEDS, "192.0.2.1:7946");
  }

  @AfterAll
  static void clearProductionSeeds() {
    System.clearProperty(SEEDS);
  }

  @Test
  void settingsInTheFileOfTheTestsAreKept(@Autowired Environment environment) {
    assertThat(environment.getProperty("gossip.shutdown.drain-delay")).isEqualTo("1ms");
  }

  @Test
  void theTestDoesNotJoinTheProductionCluster() {
    NodeReport report = node.report().toCompletableFuture().join();
    assertThat(report.swim().seeds()).isEmpty();
    assertThat(report.bound().getAddress().isLoopbackAddress()).isTrue();
    assertThat(report.bound().getPort()).isNotEqualTo(GossipNode.DEFAULT_PORT);
    assertThat(report.cluster()).startsWith("test-");
  }
}
