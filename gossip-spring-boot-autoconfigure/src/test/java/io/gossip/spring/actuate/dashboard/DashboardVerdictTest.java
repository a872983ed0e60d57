package io.gossip.spring.actuate.dashboard;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.gossip.spring.Cluster;
import io.gossip.spring.lifecycle.LocalService;
import io.gossip.spring.traffic.GossipTrafficEndpoint;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.ReadinessState;

/** What the reader sees first when services and members are in trouble. */
@InBrowser
class DashboardVerdictTest {

  private static final String ROW = "#view tr[data-key=stock]";

  @Test
  void serviceWhoseCallsAllFailIsTheVerdictUntilItRecovers(Browser browser, Scene scene) {
    var shop = scene.shop("spring.jackson.property-naming-strategy=SNAKE_CASE");
    var one = scene.instance("stock-1", "gossip.instance.version=7");
    var two = scene.instance("stock-2", "gossip.instance.version=7");
    Cluster.awaitInstances(shop, "stock", 2);
    Scene.call(shop, "stock", 20);
    browser.open(shop, "");
    browser.sees(ROW, "available 2 of 2 7 × 2 20/min 0");
    assertThat(browser.shown(".verdict"))
        .contains("shop-1 reports no problem.", "view of shop-1, and the calls are its own");
    assertThat(browser.tone()).isEqualTo("good");

    Scene.fail(one);
    Scene.fail(two);
    assertThat(Scene.call(shop, "stock", 180)).isEqualTo(180);

    browser.sees(ROW, "failing", "200/min 180 (90 %)");
    assertThat(browser.shown(".verdict h2")).contains("All calls to stock fail");
    assertThat(browser.shown(".verdict article"))
        .containsPattern("Since \\d+ \\w+ 20\\d\\d, \\d\\d:\\d\\d:\\d\\d \\S+ \\(\\d+ s\\)")
        .containsPattern("Evidence .*GET /apples at stock-\\d \\(version 7, .*status 500")
        .contains("What to do Look in the log");
    assertThat(browser.tone()).isEqualTo("bad");
    assertThat(browser.title()).startsWith("All calls to stock fail");
    assertThat(browser.text("return document.querySelector('#said[role=status]').textContent"))
        .startsWith("All calls to stock fail");
    String since = browser.shown(".verdict time");

    browser.click(".verdict article a");

    assertThat(
            browser.sees(
                "section[data-key^='Last failed calls']",
                "stock-1",
                "stock-2",
                "7 GET /apples status 500"))
        .doesNotContain("secret");
    assertThat(browser.shown(".verdict time")).isEqualTo(since);
    browser.sees(
        "section[data-key=Instances] tr[data-key=stock-1]",
        "calls fail The last error was: status 500");

    one.getBean(Scene.Stock.class).status = 200;
    two.getBean(Scene.Stock.class).status = 200;
    Scene.call(shop, "stock", 20);
    browser.sees(
        ".verdict h2",
        "reports no problem, but",
        "% of the calls to stock have failed in the last minute");
    browser.assertOnlyLocalRequestsAndNoErrors();
  }

  @Test
  void serviceWhoseCallsAllHangIsAWarningAtOnceAndThenAProblem(Browser browser, Scene scene) {
    var shop = scene.shop();
    var stocks = List.of(scene.instance("stock-1"), scene.instance("stock-2"));
    Cluster.awaitInstances(shop, "stock", 2);
    Scene.call(shop, "stock", 20);
    CompletableFuture<Void> database = new CompletableFuture<>();
    stocks.forEach(each -> each.getBean(Scene.Stock.class).database = database);
    ScheduledExecutorService customers = Executors.newSingleThreadScheduledExecutor();
    try {
      var _ =
          customers.scheduleAtFixedRate(
              () -> Thread.startVirtualThread(() -> Scene.call(shop, "stock", 1)),
              0,
              1,
              TimeUnit.SECONDS);
      browser.open(shop, "?service=stock");

      browser.sees(".verdict h2", "calls fail or hang at 2 of 2 instances of stock");
      browser.sees("section[data-key=Instances]", "no answer within", "under way");
      await().atMost(Duration.ofMinutes(1)).until(() -> browser.tone().equals("bad"));
      assertThat(browser.shown(".verdict"))
          .contains("No call to stock has been answered for over 45 s");
    } finally {
      customers.shutdownNow();
      database.complete(null);
    }
  }

  @Test
  void serviceFromAStaticListHasItsInstancesAndIsFoundByTheirPort(Browser browser, Scene scene) {
    int port = Cluster.webPort(scene.instance("apart-1", "gossip.cluster-name=apart"));
    var shop =
        scene.shop(
            "gossip.seeds=",
            "spring.cloud.discovery.client.simple.instances.legacy[0].uri=http://127.0.0.1:"
                + port);
    assertThat(Scene.call(shop, "legacy", 4)).isZero();

    browser.open(shop, "?q=:" + port);
    browser.sees("#view", "legacy", "1 of 1");
    browser.click("tr[data-key=legacy] a");

    browser.sees("section[data-key=Instances]", "127.0.0.1:" + port, "called lately");
  }

  @Test
  void instanceThatLeastBusyPassesOverSaysWhyAndHasItsTrueLatency(Browser browser, Scene scene) {
    // Errors lead to no quarantine here, which would replace the reason after a few trial calls.
    var shop =
        scene.shop(
            "gossip.loadbalancer.strategy=least-busy", "gossip.loadbalancer.feedback.errors=false");
    scene.instance("stock-1");
    var failing = scene.instance("stock-2");
    Cluster.awaitInstances(shop, "stock", 2);
    Scene.call(shop, "stock", 60);
    Scene.fail(failing);
    await().atMost(Cluster.PATIENCE).until(() -> Scene.call(shop, "stock", 10) > 0);
    Scene.call(shop, "stock", 60);

    browser.open(shop, "?service=stock");

    browser.sees(
        "tr[data-key=stock-2]",
        "passed over",
        "Not called because its last call failed: status 500");
    assertThat(browser.shown("tr[data-key=stock-2] td[data-head=Latency]")).matches("\\d+ ms");
    assertThat(browser.shown(ROW)).contains("degraded 1 of 2 1 passed over");
    assertThat(browser.tone()).isEqualTo("warn");
  }

  @Test
  void membersThatAreDownOrDeadAreAtTheTopAndThoseThatLeftAreNotMissed(
      Browser browser, Scene scene) {
    var shop = scene.shop();
    var down = scene.instance("stock-1");
    var killed = scene.instance("stock-2");
    var last = scene.instance("stock-3");
    Cluster.awaitInstances(shop, "stock", 3);
    browser.open(shop, "?service=stock");

    last.close();
    browser.sees("tr[data-key=stock-3]", "left");
    assertThat(browser.shown(ROW)).contains("available 2 of 2");
    assertThat(browser.tone()).isEqualTo("good");

    AvailabilityChangeEvent.publish(down, ReadinessState.REFUSING_TRAFFIC);
    browser.sees("tr[data-key=stock-1]", "Not called because its status is OUT_OF_SERVICE");
    AvailabilityChangeEvent.publish(down, ReadinessState.ACCEPTING_TRAFFIC);
    down.getBean(LocalService.class).override("DOWN", "a test");
    browser.sees(".verdict h2", "only 1 of 2 instances of stock can be called (1 DOWN)");
    assertThat(browser.tone()).isEqualTo("warn");

    Cluster.node(killed).stop();
    browser.sees(".verdict h2", "stock has no instance that can be called (1 dead and 1 DOWN)");
    assertThat(browser.shown(ROW)).contains("unavailable 0 of 2");
    browser.click("tr[data-key=stock-2] a");
    assertThat(
            browser.sees(
                "#view",
                "State ✕dead",
                "because it was declared dead",
                "stock-2 was declared dead"))
        .doesNotContain("UP");

    Scene.call(shop, "stock", 1);
    browser.sees(".verdict h2", "Calls to stock find no instance");
  }

  @Test
  void serviceWhoseLastInstanceHasLeftIsAtTheTopButAWorkerWithoutAPortIsNot(
      Browser browser, Scene scene) {
    var shop = scene.shop();
    scene.cluster.plain("worker");
    var only = scene.instance("stock-1");
    browser.open(shop, "");
    browser.sees("#view", "worker", "stock");
    browser.sees(ROW, "1 of 1");
    assertThat(browser.tone()).isEqualTo("good");

    only.close();

    browser.sees(".verdict", "stock has no instance that can be called (all have left), since");
  }

  @Test
  void rowHasTheVersionsWithTheirSharesAndTheLanes(Browser browser, Scene scene) {
    var shop = scene.shop();
    scene.instance("stock-1", "gossip.instance.version=1.4");
    scene.instance("stock-2", "gossip.instance.version=2.0");
    scene.instance("stock-3", "gossip.instance.version=2.1", "gossip.instance.lane=ada");
    Cluster.awaitInstances(shop, "stock", 2);
    shop.getBean(GossipTrafficEndpoint.class).setShare("stock", "2.0", "0", null);

    browser.open(shop, "?service=stock");

    browser.sees(ROW, "available 2 of 2", "2.0 × 1 0 %", "1.4 × 1 the rest, 100 %", "ada");
    browser.sees("tr[data-key=stock-2]", "Not called because its version has the share 0");
    browser.sees("tr[data-key=stock-3]", "only requests with the header Gossip-Lane: ada");
    assertThat(browser.shown("tr[data-key=stock-1]")).doesNotContain("Not called");
    assertThat(browser.shown(".command"))
        .isEqualTo(
            "Give version 2.0 a share of 10 % Send all calls to version 2.0 Send all calls to version 1.4 Remove all shares");
  }
}
