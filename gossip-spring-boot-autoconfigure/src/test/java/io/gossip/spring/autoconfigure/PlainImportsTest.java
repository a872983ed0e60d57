package io.gossip.spring.autoconfigure;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.spring.Cluster;
import io.gossip.spring.discovery.GossipDiscoveryClient;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.annotation.Import;

@ExtendWith(OutputCaptureExtension.class)
class PlainImportsTest {

  @Import(GossipDiscoveryClientAutoConfiguration.class)
  static class TooEarly {}

  @Import({GossipAutoConfiguration.class, GossipDiscoveryClientAutoConfiguration.class})
  static class InOrder {}

  @ImportAutoConfiguration(GossipDiscoveryClientAutoConfiguration.class)
  static class Deferred {}

  @Test
  void importThatSwitchesAFeatureOffIsNamedWithItsRemedy(CapturedOutput log) {
    try (Cluster cluster = new Cluster()) {
      cluster.plain(TooEarly.class, "shop");

      assertThat(log)
          .contains(
              "TooEarly has @Import of " + GossipDiscoveryClientAutoConfiguration.class.getName(),
              "use @ImportAutoConfiguration");
    }
  }

  @ParameterizedTest
  @ValueSource(classes = {InOrder.class, Deferred.class})
  void importThatWorksIsNotMentioned(Class<?> application, CapturedOutput log) {
    try (Cluster cluster = new Cluster()) {
      assertThat(cluster.plain(application, "shop").getBeansOfType(GossipDiscoveryClient.class))
          .hasSize(1);
      assertThat(log).doesNotContain("has @Import");
    }
  }
}
