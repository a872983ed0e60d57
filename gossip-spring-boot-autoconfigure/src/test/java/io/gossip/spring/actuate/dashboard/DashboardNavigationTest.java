package io.gossip.spring.actuate.dashboard;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.GossipNode;
import io.gossip.membership.AddressText;
import io.gossip.membership.NodeId;
import io.gossip.spring.Cluster;
import io.gossip.spring.Crowd;
import java.io.IOException;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.boot.WebApplicationType;
import org.springframework.context.ConfigurableApplicationContext;

/** Links, search, small screens, keyboard, and the paths at which the page is reached. */
@InBrowser
class DashboardNavigationTest {

  private static final String LONG_NAME = "inventory-reservation-service-7c9d8f6b5d-x2k4q";

  @Test
  void eachViewHasAUrlAndBackReturnsToTheOneBefore(Browser browser, Scene scene) {
    var shop = shopWithStock(scene);
    browser.open(shop, "");
    browser.sees("#view", "stock");
    browser.click("tr[data-key=stock] a");
    browser.sees("#view", "Instances");
    browser.click("tr[data-key=stock-2] a");
    browser.sees("#view", "Gossip address");
    String link = browser.text("return location.href");

    browser.back();
    browser.sees("#view", "Instances");
    browser.back();
    assertThat(browser.sees("#view h2", "Services")).isEqualTo("Services");

    browser.open(URI.create(link));
    browser.sees("#view", "stock-2", "Version 2.7.1", "Zone north-b");
    assertThat(browser.title()).contains("stock-2");
  }

  @Test
  void searchFindsNamesAddressesPortsVersionsAndZonesInEachView(Browser browser, Scene scene) {
    var shop = shopWithStock(scene);
    String address =
        Cluster.node(shop)
            .members()
            .find(new NodeId("stock-2"))
            .map(member -> AddressText.of(member.address()))
            .orElseThrow();

    for (String view : List.of("members", "map", "history")) {
      for (String words : List.of("STOCK-2", address, ":9002", "2.7.1", "stock north-b")) {
        browser.open(shop, "?view=" + view);
        browser.sees("#view", LONG_NAME);
        browser.search(words);
        browser.until(
            "!document.getElementById('view').innerText.includes(arguments[0])", LONG_NAME);
        browser.sees("#view", "stock-2");
      }
    }
    browser.click("nav a");
    assertThat(browser.sees("#view", "Services", "stock", "Show the 1 member found"))
        .doesNotContain("shop ●");
    browser.search("hunter2");
    browser.sees("#view", "No service matches");
  }

  @Test
  void phoneShowsEachViewAndLongNamesWhole(Browser browser, Scene scene) {
    var shop = shopWithStock(scene);
    Scene.call(shop, "missing", 1);
    browser.size(320, 640);

    for (String query :
        List.of(
            "",
            "?service=stock",
            "?view=members",
            "?member=" + LONG_NAME,
            "?view=map",
            "?view=history",
            "?view=node")) {
      browser.open(shop, query);
      browser.sees("#view", query.isEmpty() || query.endsWith("node") ? "shop" : LONG_NAME);
      browser.run("document.querySelectorAll('details').forEach((each) => each.open = true)");
      browser.assertFitsItsWidth();
    }
  }

  @Test
  void keyboardReachesAMemberOnTheMapAndAReadingKeepsTheFocus(Browser browser, Scene scene) {
    var shop = shopWithStock(scene);
    browser.open(shop, "");
    browser.sees("#view", "stock");

    browser.press(Browser.TAB.repeat(5) + Browser.ENTER); // search, pause, and the third view
    browser.sees("#view", "north-b");
    browser.press(Browser.TAB.repeat(4) + Browser.RIGHT + Browser.RIGHT);
    scene.node(shop, "basket-1", "north-b", Scene.offer("basket", 9003, "1"));
    browser.sees("#view", "basket-1");
    browser.press(Browser.ENTER);

    browser.sees("#view", "Instance stock-2");
    assertThat(browser.text("return document.activeElement.id")).isEqualTo("view");
  }

  @Test
  void mapShowsWhoSuspectsWhom(Browser browser, Scene scene) throws InterruptedException {
    var shop =
        scene.shop(
            "gossip.swim.probe-interval=500ms",
            "gossip.swim.probe-timeout=200ms",
            "gossip.swim.suspicion-multiplier=60");
    GossipNode paused = scene.node(shop, "stock-1", "", Scene.offer("stock", 9001, "1"));
    browser.open(shop, "?view=map");
    browser.sees("#view", "stock-1");
    CompletableFuture<Void> resumed = new CompletableFuture<>();
    try {
      Scene.pause(paused, resumed);

      browser.sees("#view", "stock-1 is suspected by shop-1");
      assertThat(browser.run("return document.querySelectorAll('#arrows > path').length").asInt())
          .isOne();
    } finally {
      resumed.complete(null);
    }
  }

  @Test
  void coloursFollowTheSystem(Browser browser, Scene scene) {
    String background = "return getComputedStyle(document.body).backgroundColor";
    browser.scheme("light");
    browser.open(scene.shop(), "");
    assertThat(browser.text(background)).isEqualTo("rgb(246, 247, 249)");
    browser.scheme("dark");
    assertThat(browser.text(background)).isEqualTo("rgb(18, 21, 26)");
  }

  @ParameterizedTest
  @EnumSource(names = {"SERVLET", "REACTIVE"})
  void pageWorksBelowAContextPathAndAProxysPrefixAlsoWithATrailingSlash(
      WebApplicationType type, Browser browser, Scene scene) throws IOException {
    var shop =
        scene.cluster.start(
            type,
            Cluster.Application.class,
            "shop",
            "gossip.dashboard.enabled=true",
            "management.endpoints.web.exposure.include=gossip,gossipevents",
            "server.servlet.context-path=/app",
            "spring.webflux.base-path=/app");
    try (Proxy proxy = new Proxy(shop)) {
      for (String end : List.of("", "/")) {
        browser.open(proxy.uri("/app" + Scene.PAGE + end));
        browser.sees("#view", "shop");
        browser.click("tr[data-key=shop] a");
        browser.sees("section[data-key=History]", "status from STARTING to UP");
        browser.assertOnlyLocalRequestsAndNoErrors();
      }
    }
  }

  @Test
  void amongFiveThousandMembersTheTroublesComeFirstAndTheSearchFindsEachOne(
      Browser browser, Scene scene) throws IOException {
    browser.open(scene.crowdedShop(), "");

    browser.sees("header", "5,000 members");
    browser.sees(".verdict h2", "only 15 of 20 instances of service-249 can be called (5 DOWN)");
    assertThat(browser.shown("#view tbody tr:first-child")).startsWith("service-249");
    browser.sees("#view", "51 more services are not listed");

    browser.click("nav a:nth-child(2)");
    browser.sees("#view tbody tr:nth-child(5)", Crowd.id(4999), "DOWN");
    browser.search(":14998");
    browser.sees("#view tbody tr:only-child", Crowd.id(4998));
    assertThat(browser.shown(".verdict h2")).contains("service-249");
  }

  private static ConfigurableApplicationContext shopWithStock(Scene scene) {
    var shop = scene.shop();
    scene.node(shop, LONG_NAME, "north-a", Scene.offer("stock", 9001, "1.0"));
    Map<String, String> second = Scene.offer("stock", 9002, "2.7.1");
    second.put("meta.note", "hunter2");
    scene.node(shop, "stock-2", "north-b", second);
    Cluster.awaitInstances(shop, "stock", 2);
    return shop;
  }
}
