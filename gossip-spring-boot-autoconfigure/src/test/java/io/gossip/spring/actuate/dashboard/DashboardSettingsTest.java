package io.gossip.spring.actuate.dashboard;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.revocation.Revocation;
import io.gossip.revocation.RevocationSource;
import io.gossip.spring.Cluster;
import io.gossip.spring.settings.ClusterSettings;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.util.Assert;

/** The page shows what the members do with a setting. */
@InBrowser
class DashboardSettingsTest {

  private static final String KEYS = "gossip.settings.keys=shop.*";

  /** The settings of the application for its own JSON must not change what the page reads. */
  private static final String SNAKE_CASE = "spring.jackson.property-naming-strategy=SNAKE_CASE";

  record Limits(@DefaultValue("1") int limit) {}

  @Test
  void readerSeesWhoAppliedAValueWhoRefusedItAndThatNobodyUsesAKey(Browser browser, Scene scene) {
    var shop =
        scene.shop(
            KEYS,
            "management.endpoints.web.exposure.include=gossip,gossipsettings",
            SNAKE_CASE,
            "spring.jackson.default-property-inclusion=non_empty");
    var strict = scene.instance("stock-1", KEYS);
    Cluster.awaitMembers(shop, 2);
    ClusterSettings settings = shop.getBean(ClusterSettings.class);
    settings.bind("shop", Limits.class);
    strict
        .getBean(ClusterSettings.class)
        .bind("shop", Limits.class)
        .subscribe(now -> Assert.isTrue(now.limit() < 100, "too many"));
    settings.set("shop.limit", "987654");
    settings.set("shop.limti", "5");

    browser.open(shop, "?view=settings");

    browser.sees(
        "tr[data-key='shop.limit']",
        "refused by 1 member",
        "applied by 1 member",
        "stock-1: shop.limit is refused by");
    browser.sees("tr[data-key='shop.limti']", "no member uses this key");

    browser.click("tr[data-key='shop.limit'] a");

    browser.sees(
        "#view",
        "Value ******",
        "Refused by stock-1: ",
        "IllegalArgumentException",
        "Applied by shop-1");
    assertThat(browser.text("return document.documentElement.outerHTML")).doesNotContain("987654");

    settings.set("shop.limit", "5");
    assertThat(browser.sees("#view", "Applied by shop-1, stock-1")).doesNotContain("Refused");
    browser.assertOnlyLocalRequestsAndNoErrors();
  }

  @Test
  void viewWhoseEndpointIsNotExposedNamesThePropertyAndAsksNothing(Browser browser, Scene scene) {
    var shop = scene.shop("management.endpoints.web.exposure.include=gossip");

    browser.open(shop, "?view=settings");
    browser.sees("#view", "gossipsettings in management.endpoints.web.exposure.include");
    browser.open(shop, "?service=shop");
    browser.sees(
        "#view",
        "available 1 of 1",
        "add gossiptraffic to management.endpoints.web.exposure.include",
        "add gossipevents to");
    browser.assertOnlyLocalRequestsAndNoErrors();
  }

  @Test
  void viewOfThisNodeHasTheAddOnsThatItUses(Browser browser, Scene scene) {
    var shop =
        scene.cluster.web(
            OneRevoked.class,
            "shop",
            "gossip.dashboard.enabled=true",
            "management.endpoints.web.exposure.include=*",
            "management.endpoint.gossiprevocations.access=read-only",
            SNAKE_CASE);
    Cluster.node(shop).numbers().set("queue", 1234);

    browser.open(shop, "?view=node");

    browser.sees("section[data-key=Numbers]", "queue 1,234");
    browser.sees(
        "section[data-key=Revocations]", "ledger-3", "no present member", "The list was confirmed");
    browser.assertOnlyLocalRequestsAndNoErrors();
  }

  static class OneRevoked implements RevocationSource {

    private final Instant end = Instant.now().plus(Duration.ofHours(8));

    @Override
    public List<Revocation> revocations() {
      return List.of(Revocation.member("ledger-3", end));
    }
  }
}
