package io.gossip.spring.actuate.dashboard;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.spring.actuate.InstanceDescriptor;
import io.gossip.spring.loadbalancer.calls.CalledInstance;
import io.gossip.spring.number.GossipNumbersDescriptor;
import io.gossip.spring.number.GossipNumbersDescriptor.Summary;
import io.gossip.spring.number.GossipNumbersDescriptor.Value;
import io.gossip.spring.number.NumberStatus;
import io.gossip.spring.revocation.RevocationsDescriptor;
import io.gossip.spring.settings.SettingsDescriptor;
import io.gossip.spring.settings.SettingsDescriptor.Conflict;
import io.gossip.spring.settings.SettingsDescriptor.Write;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests the parts of the page for calls, numbers, settings and revocations. */
@InBrowser
class DashboardSharedTest {

  private static final Instant THEN = Instant.parse("2026-01-01T12:00:00Z");

  @Test
  void unusedPartsAreHiddenAndClosedEndpointsAreNotAsked(Browser browser, Stub stub) {
    stub.expose("gossipnumbers", 200, new GossipNumbersDescriptor(List.of(), 0, List.of()));
    browser.open(stub.page());
    String requests = "performance.getEntriesByType('resource').map(each => each.name).join()";
    browser.until(requests + ".includes('gossipnumbers')");
    assertThat(browser.text("return " + requests)).doesNotContain("settings", "revocations");
    browser.until("!document.getElementById('shared').checkVisibility()");
    browser.assertOnlyLocalRequestsAndNoErrors();
  }

  @Test
  void eachPartShowsItsEndpointAsTextUntilTheUserMayNotReadIt(Browser browser, Stub stub) {
    fill(stub);
    browser.open(stub.page());
    awaitText(browser, "outside", "old <b>1</b> http://10.0.0.9:80 DOWN, set by ops");
    awaitText(browser, "calls", "stock-1 97 97 % 0 1 12 ms 0.3 stock stock-2 3 3 % 1 2 – –");
    awaitText(
        browser, "numbers", "queue 412 206 12 400 stock-2 2 of 3 1.4 s jobs – – – – – 0 of 1");
    awaitText(browser, "numbers", "jobs has no value here, because there is no meter jobs.");
    awaitText(browser, "settings", "feature.gift <img src=x> no: it is overruled shop-1");
    awaitText(browser, "settings", "the deletion by shop-2 lost to \"25%\" by shop-1");
    awaitText(browser, "revocations", "The list is stale");
    awaitText(browser, "revocations", "certificate abab");
    browser.size(320, 600);
    browser.until("document.documentElement.scrollWidth <= innerWidth && !document.images.length");
    browser.assertOnlyLocalRequestsAndNoErrors();

    stub.expose("gossipsettings", 403, "");
    awaitText(browser, "settings", "You may not read the settings");
    assertThat(browser.text("return document.body.textContent"))
        .doesNotContain("feature.")
        .contains("queue");
  }

  private static void fill(Stub stub) {
    stub.outside =
        List.of(
            new InstanceDescriptor(
                "old",
                "<b>1</b>",
                null,
                true,
                null,
                "http://10.0.0.9:80",
                "DOWN",
                "set by ops",
                Map.of()));
    stub.calls(
        new CalledInstance("stock", "stock-1", 97, 0, 0, 1, 12d, 0.3),
        new CalledInstance("stock", "stock-2", 3, 1, 0, 2, null, null));
    List<Value> top = List.of(new Value("stock-2", "stock", 400, 1400));
    stub.expose(
        "gossipnumbers",
        200,
        new GossipNumbersDescriptor(
            List.of(
                new Summary("queue", 2, 3, 412d, 206d, 12d, 400d, 1400L, top),
                new Summary("jobs", 0, 1, null, null, null, null, null, List.of())),
            0,
            List.of(new NumberStatus("jobs", "there is no meter jobs", 0))));
    var setting =
        new SettingsDescriptor.Entry(
            "feature.gift", "<img src=x>", "shop-1", THEN, false, "it is overruled");
    var conflict =
        new Conflict(
            "feature.gift",
            new Write(null, "shop-2", THEN),
            new Write("25%", "shop-1", THEN),
            false);
    stub.expose(
        "gossipsettings",
        200,
        new SettingsDescriptor(
            List.of("feature.*"), null, true, List.of(setting), List.of(conflict), null));
    var revoked =
        new RevocationsDescriptor.Entry("certificate", "ab".repeat(32), THEN, List.of("stock-3"));
    stub.expose(
        "gossiprevocations",
        200,
        new RevocationsDescriptor(
            7, true, THEN, true, "serve", false, null, List.of(), List.of(revoked)));
  }

  private static void awaitText(Browser browser, String id, String text) {
    browser.until(
        "document.getElementById(arguments[0])?.checkVisibility()"
            + " && document.getElementById(arguments[0]).innerText.replace(/\\s+/g, ' ')"
            + ".includes(arguments[1])",
        id,
        text);
  }
}
