package io.gossip.spring.actuate.dashboard;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.spring.Cluster;
import io.gossip.spring.actuate.GossipDescriptor.Problem;
import io.gossip.spring.actuate.explain.NotCalled;
import io.gossip.spring.service.Avoidance;
import org.junit.jupiter.api.Test;
import org.springframework.context.ConfigurableApplicationContext;

/** Checks how the page shows problems, and why an instance is not called. */
@InBrowser
class DashboardExplanationsTest {

  @Test
  void aProblemIsShownWithItsRemedyUntilItIsOverAndAnnouncedOnce(Browser browser, Stub stub) {
    open(browser, stub);
    stub.problems(new Problem("PAUSED", "shop-1", "It stood still for 3 s", "Give it more memory"));
    awaitText(browser, "#problems", "1 problem It stood still for 3 s. Give it more memory.");
    stub.problems(new Problem("PAUSED", "shop-1", "It stood still for 9 s", "Give it more CPU"));
    awaitText(browser, "#problems", "1 problem It stood still for 9 s. Give it more CPU.");
    awaitText(browser, "#said", "It stood still for 3 s");
    stub.problems();
    browser.until("document.getElementById('problems').hidden");
    browser.assertOnlyLocalRequestsAndNoErrors();
  }

  @Test
  void messagesAreShownWithoutTheRareCountsThatAreZero(Browser browser, Stub stub) {
    open(browser, stub);
    awaitText(
        browser,
        "#messages",
        "published 12 delivered 40 missed once refused 2 lag 7 ms unknown name 3");
  }

  @Test
  void twoProblemsOfOneKindAreBothShown(Browser browser, Stub stub) {
    stub.problems(
        new Problem("LISTENER_BLOCKED", "shop-1", "A blocks", "Fix A"),
        new Problem("LISTENER_BLOCKED", "shop-1", "B blocks", "Fix B"));
    open(browser, stub);
    awaitText(browser, "#problems", "2 problems A blocks. Fix A. B blocks. Fix B.");
  }

  @Test
  void aReasonComesChangesAndGoesWhileTheViewStaysTheSame(Browser browser, Stub stub) {
    open(browser, stub);
    browser.click("[data-id=books-1]");
    for (String because : new String[] {"a call to it failed", "it fails again and again"}) {
      stub.notCalled(notCalled("books", "books-1", because));
      awaitText(browser, "#member .not-called", "Not called because " + because + ".");
      awaitText(browser, "#services .not-called", "books-1 Not called because " + because + ".");
      awaitText(browser, "[data-up=none] summary", "books 1 of 1 up, 1 not called");
      assertThat(browser.text("return document.querySelector('[data-not-called]').ariaLabel"))
          .startsWith("books-1")
          .endsWith("not called because " + because);
    }
    stub.notCalled();
    browser.until("document.querySelector('#member .not-called').hidden");
    browser.until("document.querySelector('[data-not-called], .not-called li') === null");
  }

  @Test
  void instancesOfAnotherRegistryAreShownAlsoForAServiceWithoutMembers(Browser browser, Stub stub) {
    stub.notCalled(
        notCalled("archive", "old:80", "it is closed"),
        notCalled("BOOKS", "old:81", "it is closed"));
    stub.omitNotCalled(7);
    open(browser, stub);
    awaitText(browser, "details", "archive 1 not called old:80 Not called because it is closed.");
    awaitText(browser, "details + details summary", "books 1 of 1 up, 1 not called");
    awaitText(browser, "#services-note", "Further instances that are not called: 7.");
  }

  @Test
  void problemsAndReasonsAreShownAsTextOnly(Browser browser, Stub stub) {
    String markup = "<img src=x onerror=alert(1)>" + "w".repeat(500);
    String sent = markup + Character.toString(0x202e);
    String shown = markup + Character.toString(0xfffd);
    open(browser, stub);
    stub.problems(new Problem(sent, sent, sent, sent));
    stub.notCalled(notCalled(sent, sent, sent), notCalled("__proto__", "books-1", sent));
    stub.signal();
    awaitText(browser, "#problems li", shown + ". " + shown + ".");
    awaitText(browser, "#services .not-called", shown + " Not called because " + shown + ".");
    browser.click("[data-id=books-1]");
    awaitText(browser, "#member .not-called", "Not called because " + shown + ".");
    assertThat(browser.run("return document.images.length").asInt()).isZero();
    browser.until("document.documentElement.scrollWidth <= innerWidth");
    browser.assertOnlyLocalRequestsAndNoErrors();
  }

  @Test
  void aRealInstanceWithoutWeightIsExplainedInTheWordsOfTheEndpoint(Browser browser) {
    try (Cluster cluster = new Cluster()) {
      ConfigurableApplicationContext shop =
          cluster.web(
              "shop",
              "gossip.dashboard.enabled=true",
              "management.endpoints.web.exposure.include=gossip,gossipevents,gossipnumbers",
              "gossip.numbers.threads=jvm.threads.live",
              "gossip.instance.weight=0");
      browser.open(Cluster.management(shop, "/actuator/gossipdashboard"));
      String sentence = "Not called because its weight is 0 (gossip.instance.weight).";
      awaitText(browser, "#services .reason", sentence);
      awaitText(browser, "#numbers td:nth-child(7)", "1 of 1");
      browser.click("[data-not-called]");
      awaitText(browser, "#member .not-called", sentence);
    }
  }

  private static void open(Browser browser, Stub stub) {
    stub.set(Stub.member("shop-1", "shop", "a"), Stub.member("books-1", "books", "a"));
    browser.open(stub.page());
    browser.until("document.querySelectorAll('.member').length === 2");
  }

  private static NotCalled notCalled(String service, String member, String because) {
    return new NotCalled(service, member, null, Avoidance.QUARANTINED, because);
  }

  private static void awaitText(Browser browser, String selector, String text) {
    browser.until(
        "document.querySelector(arguments[0])?.checkVisibility()"
            + " && document.querySelector(arguments[0]).innerText.replace(/\\s+/g, ' ').trim()"
            + " === arguments[1]",
        selector,
        text);
  }
}
