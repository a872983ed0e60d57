package io.gossip.spring.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.Meter;
import java.util.List;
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
  void thePageHasARowForEachMeterAndNoOther() {
    List<String> expected = MetersPage.rows(application.meters(), application.scrape());
    assertThat(MetersPage.rows())
        .as("rows should be\n%s\n", String.join("\n", expected))
        .containsExactlyInAnyOrderElementsOf(expected);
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
