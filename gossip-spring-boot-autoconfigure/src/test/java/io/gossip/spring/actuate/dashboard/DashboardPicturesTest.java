package io.gossip.spring.actuate.dashboard;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.spring.Cluster;
import io.gossip.spring.traffic.GossipTrafficEndpoint;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.springframework.context.ConfigurableApplicationContext;

/**
 * Takes the pictures of docs/observability, of real applications. CONTRIBUTING.md has the command.
 */
@InBrowser
class DashboardPicturesTest {

  private static final Path FOLDER = Path.of(System.getProperty("pictures", "target"));

  @Test
  void ofAHealthyAndAFailingFleet(Browser browser, Scene scene) throws IOException {
    var shop =
        scene.shop(
            "gossip.cluster-name=production",
            "gossip.instance.version=3.2.0",
            "gossip.instance.zone=eu-1a");
    start(scene, "inventory-1", "1.7.2", "eu-1a");
    start(scene, "inventory-2", "1.7.2", "eu-1b");
    var killed = start(scene, "inventory-3", "1.7.2", "eu-1c");
    start(scene, "inventory-4", "1.8.0", "eu-1b");
    var payments =
        List.of(
            start(scene, "payment-1", "5.0.1", "eu-1a"),
            start(scene, "payment-2", "5.0.1", "eu-1c"));
    start(scene, "pricing-1", "2.4.0", "eu-1a");
    start(scene, "pricing-2", "2.5.0-ada", "eu-1b", "gossip.instance.lane=ada");
    Cluster.awaitInstances(shop, "pricing", 1);
    shop.getBean(GossipTrafficEndpoint.class).setShare("inventory", "1.8.0", "10", null);
    assertThat(
            Scene.call(shop, "inventory", 240)
                + Scene.call(shop, "pricing", 90)
                + Scene.call(shop, "payment", 20))
        .isZero();
    take(browser, shop, "", "healthy");

    Cluster.node(killed).stop();
    payments.forEach(Scene::fail);
    Scene.call(shop, "payment", 180);
    take(browser, shop, "", "failing");
    take(browser, shop, "?service=inventory", "service");
    take(browser, shop, "?service=payment", "failed-calls");
    take(browser, shop, "?member=inventory-3", "member");
    for (String view : List.of("members", "map", "history", "node")) {
      take(browser, shop, "?view=" + view, view);
    }
  }

  private static ConfigurableApplicationContext start(
      Scene scene, String id, String version, String zone, String... more) {
    Stream<String> usual =
        Stream.of(
            "gossip.cluster-name=production",
            "gossip.instance.version=" + version,
            "gossip.instance.zone=" + zone);
    return scene.instance(id, Stream.concat(usual, Stream.of(more)).toArray(String[]::new));
  }

  private static void take(
      Browser browser, ConfigurableApplicationContext shop, String query, String name)
      throws IOException {
    browser.open(shop, query);
    browser.until(
        "document.querySelector('#view section') && !document.body.innerText.includes('Loading')");
    for (int width : new int[] {1200, 390}) {
      browser.scheme(width == 1200 ? "light" : "dark");
      browser.size(width, 100);
      browser.size(
          width,
          Math.min(1600, browser.run("return document.documentElement.scrollHeight").asInt()));
      Files.write(
          FOLDER.resolve("dashboard-" + name + (width == 1200 ? "" : "-phone") + ".png"),
          browser.picture());
    }
  }
}
