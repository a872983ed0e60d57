package io.gossip.spring.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.spring.Cluster;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.cloud.client.discovery.DiscoveryClient;

@ExtendWith(OutputCaptureExtension.class)
class StartWithoutClusterTest {

  static class EarlyLookUp {
    EarlyLookUp(DiscoveryClient discovery) {
      assertThat(discovery.getInstances("stock")).isEmpty();
    }
  }

  @Test
  void jobIsToldWhyItsSeedHasRefusedIt(CapturedOutput log) {
    try (Cluster cluster = new Cluster()) {
      cluster.plain("stock");

      cluster.plain(
          EarlyLookUp.class, "job", "gossip.cluster-name=other", "gossip.join.startup-timeout=3s");

      assertThat(log.getAll().lines().filter(line -> line.contains("To wait longer")))
          .hasSize(2)
          .allSatisfy(line -> assertThat(line).contains("Seed 127.0.0.1", "gossip.cluster-name"));
    }
  }
}
