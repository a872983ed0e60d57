package io.gossip.spring.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.gossip.spring.Cluster;
import io.gossip.spring.GeneratedTable;
import io.micrometer.core.instrument.Meter;
import java.io.IOException;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Compares the page on meters with the meters of an application. */
class MetersPageTest {

  private static Observed application;

  @BeforeAll
  static void start() {
    application = new Observed();
  }

  @AfterAll
  static void stop() {
    application.close();
  }

  @Test
  void thePageHasARowForEachMeterAndNoOther() throws IOException {
    try (Observed everything =
        new Observed(
            "spring.cloud.bus.enabled=true",
            "gossip.numbers.threads=jvm.threads.live",
            "gossip.dns.port=0",
            "gossip.eureka.port=0")) {
      await()
          .atMost(Cluster.PATIENCE)
          .untilAsserted(() ->
              assertThat(everything.meters())
                  .extracting(meter -> meter.getId().getName())
                  .contains("gossip.numbers.age"));

      new GeneratedTable("docs/reference/METERS.md", "meters")
          .assertHas(MetersPage.HEADINGS, MetersPage.rows(everything.meters()));
    }
  }

  @Test
  void everyMeterHasTheNameOfItsClusterAsATag() {
    assertThat(application.meters())
        .extracting(meter -> meter.getId().getTag("gossip.cluster"))
        .containsOnly(application.clusterName());
  }

  @Test
  void tagsHaveFewValues() {
    Predicate<Meter> ofSettings = meter -> meter.getId().getName().startsWith("gossip.settings.");
    assertThat(application.meters()).filteredOn(ofSettings.negate()).hasSizeLessThan(260);
    assertThat(application.meters()).filteredOn(ofSettings).hasSize(8);
  }
}
