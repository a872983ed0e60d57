package io.gossip.spring.number;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.gossip.spring.Cluster;
import io.micrometer.core.instrument.MeterRegistry;
import org.junit.jupiter.api.Test;
import org.springframework.context.ConfigurableApplicationContext;

class UnusedNumbersTest {

  @Test
  void numbersOfOthersGetMetersWhenTheBeanIsAskedFor() {
    try (Cluster cluster = new Cluster()) {
      cluster.plain("stock").getBean(ClusterNumbers.class).set("queue", 7);
      ConfigurableApplicationContext shop = cluster.plain("shop");
      await()
          .atMost(Cluster.PATIENCE)
          .until(() -> Cluster.node(shop).numbers().of("queue").count() == 1);
      MeterRegistry registry = shop.getBean(MeterRegistry.class);
      assertThat(registry.find("gossip.numbers").meters()).isEmpty();

      shop.getBean(ClusterNumbers.class);
      assertThat(registry.get("gossip.numbers").tag("aggregate", "sum").gauge().value())
          .isEqualTo(7);
    }
  }
}
