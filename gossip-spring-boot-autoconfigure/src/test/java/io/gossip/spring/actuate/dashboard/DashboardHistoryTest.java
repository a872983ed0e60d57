package io.gossip.spring.actuate.dashboard;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.spring.Cluster;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The history says what happened to whom, and when. */
@InBrowser
class DashboardHistoryTest {

  @Test
  void pageThatIsOpenedAfterARestartTellsItWithoutAnActorAndListsTheInstanceOnce(
      Browser browser, Scene scene) {
    var shop = scene.shop();
    var first = scene.instance("stock-1");
    Cluster.awaitInstances(shop, "stock", 1);
    Scene.call(shop, "stock", 7);
    Cluster.node(first).stop();
    Cluster.awaitInstances(shop, "stock", 0);
    scene.instance("stock-1");
    Cluster.awaitInstances(shop, "stock", 1);
    Scene.call(shop, "stock", 3);
    browser.command("Emulation.setTimezoneOverride", Map.of("timezoneId", "Europe/Berlin"));

    browser.open(shop, "?view=history");

    assertThat(browser.sees("#view", "stock-1 was declared dead", "status from STARTING to UP"))
        .containsSubsequence(
            "stock-1 joined a new process at",
            "stock-1 was declared dead",
            "stock-1 joined new here");
    assertThat(browser.shown("#view tbody tr:first-child time"))
        .matches("\\d+ \\w+ 20\\d\\d, \\d\\d:\\d\\d:\\d\\d\\.\\d{3} CES?T");

    browser.open(shop, "?member=stock-1");
    assertThat(browser.sees("section[data-key=Evidence]", "stock-1 restarted"))
        .doesNotContain("restarted by");

    browser.open(shop, "?service=stock");
    browser.sees("section[data-key=Instances]", "stock-1");
    assertThat(browser.shown("td[data-head='Calls in all']")).isEqualTo("3");
    assertThat(browser.shown("td[data-head=Calls]")).isEqualTo("10/min");
  }
}
