package io.gossip.spring.actuate.dashboard;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.spring.actuate.GossipEndpoint;
import java.io.IOException;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** Old data looks old. */
@InBrowser
class DashboardOldDataTest {

  @Test
  void phoneShowsInEachPanelAndTheTitleThatTheApplicationHasStopped(Browser browser, Scene scene) {
    var shop = scene.shop();
    browser.size(360, 640);
    browser.open(shop, "?member=shop-1");
    browser.sees("#view", "Gossip address", "Its instance");
    browser.run("scrollTo(0, document.body.scrollHeight)");

    shop.close();

    assertIsOld(browser, "The application does not answer.");
    assertThat(browser.shown("#view")).contains("Gossip address");
    assertThat(
            browser
                .run(
                    "return scrollY > 0 && document.getElementById('old').getBoundingClientRect().top === 0")
                .asBoolean())
        .as("the notice stays in sight")
        .isTrue();
  }

  @Test
  void viewOfANodeThatHasLeftIsOld(Browser browser, Scene scene) {
    var shop = scene.shop();
    scene.instance("stock-1");
    browser.open(shop, "");
    browser.sees("#view", "stock");

    shop.getBean(GossipEndpoint.class).perform(null, "leave");

    assertIsOld(browser, "has left the cluster");
  }

  @Test
  void dataIsOldWhileAnswersHangOrThePageIsPaused(Browser browser, Scene scene) throws IOException {
    try (Proxy proxy = new Proxy(scene.shop())) {
      browser.open(proxy.uri(Scene.PAGE));
      browser.sees("#view", "shop");

      proxy.hangs = true;
      assertIsOld(browser, "The application does not answer.");
      proxy.hangs = false;
      browser.until("!document.body.hasAttribute('data-old')");
      assertThat(browser.title()).startsWith("No problem");

      browser.click("#pause");
      assertIsOld(browser, "The page is paused.");
    }
  }

  private static void assertIsOld(Browser browser, String reason) {
    assertThat(browser.sees("#old", reason)).containsPattern("Old data from \\d+ \\w+ 20\\d\\d, ");
    assertThat(browser.title()).startsWith("Old data");
    assertThat(browser.shown(".verdict h2")).contains("The present state is unknown");
    assertThat(browser.tone()).isEqualTo("none");
    assertThat(
            browser.run(
                "return [...document.querySelectorAll('section')].map((each) => getComputedStyle(each).filter + getComputedStyle(each.firstChild, '::after').content)"))
        .extracting(JsonNode::asString)
        .hasSizeGreaterThan(1)
        .containsOnly("grayscale(1)\"old data\"");
  }
}
