package io.gossip.spring.settings;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.spring.Cluster;
import io.micrometer.core.instrument.MeterRegistry;
import org.junit.jupiter.api.Test;
import org.springframework.context.ConfigurableApplicationContext;

class UnusedSettingsTest {

  @Test
  void metersComeWhenTheBeanIsAskedFor() {
    try (Cluster cluster = new Cluster()) {
      ConfigurableApplicationContext shop = cluster.plain("shop");
      MeterRegistry registry = shop.getBean(MeterRegistry.class);
      assertThat(registry.getMeters())
          .noneMatch(meter -> meter.getId().getName().startsWith("gossip.settings"));

      shop.getBean(ClusterSettings.class);

      assertThat(registry.find("gossip.settings.keys").gauges())
          .hasSize(3)
          .allMatch(each -> each.value() == 0);
      assertThat(registry.find("gossip.settings.writes").functionCounters())
          .hasSize(3)
          .allMatch(each -> each.count() == 0);
    }
  }
}
