package io.gossip.spring.actuate.dashboard;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks what the page says when it gets no answer, or one that it does not understand. */
@InBrowser
class DashboardRefusalsTest {

  @ParameterizedTest
  @CsvSource({
    "403, 'You may not read the members'",
    "404, 'There is nothing to read of the members (404)'",
    "500, 'The application could not tell the members (500)'"
  })
  void aFailedReadIsExplainedAndTheShownDataIsMarkedAsOld(
      int status, String sentence, Browser browser, Stub stub) throws IOException {
    stub.set(Stub.member("shop-1", "shop", "a"));
    browser.open(stub.page());
    browser.until("document.querySelectorAll('.member').length === 1");
    assertThat(browser.run("return 'stale' in document.querySelector('main').dataset").asBoolean())
        .isFalse();
    stub.status(status);
    stub.signal();
    browser.until("document.getElementById('problem').innerText.includes(arguments[0])", sentence);
    assertThat(browser.text("return document.getElementById('problem').innerText"))
        .containsPattern("What is shown is of \\d\\d:\\d\\d:\\d\\d\\.\\d{3}\\.");
    assertThat(browser.run("return 'stale' in document.querySelector('main').dataset").asBoolean())
        .isTrue();
    assertThat(browser.text("return document.getElementById('link').innerText"))
        .isEqualTo("no answer");
    stub.status(200);
    stub.signal();
    browser.until("document.getElementById('problem').hidden");
    browser.until("!('stale' in document.querySelector('main').dataset)");
  }

  @ParameterizedTest
  @ValueSource(strings = {"<!doctype html><p>Sign in", "{}", "null", "[]", "{\"members\": 7"})
  void anUnexpectedAnswerIsReportedUntilAValidOneComes(String body, Browser browser, Stub stub)
      throws IOException {
    stub.answerInstead(body);
    browser.open(stub.page());
    browser.until("!document.getElementById('problem').hidden");
    stub.answerInstead(null);
    stub.set(Stub.member("shop-1", "shop", "a"));
    browser.until("document.querySelectorAll('.member').length === 1");
    browser.until("document.getElementById('problem').hidden");
  }

  @ParameterizedTest
  @CsvSource({"gossip, 404, problem", "gossipevents, 200, timeline-source"})
  void aMissingEndpointIsNamedWithThePropertiesThatOpenIt(
      String endpoint, int status, String place, Browser browser, Stub stub) {
    stub.removeEventsEndpoint();
    stub.status(status);
    browser.open(stub.page());
    browser.until("document.getElementById(arguments[0]).innerText !== ''", place);
    assertThat(browser.text("return document.getElementById(arguments[0]).innerText", place))
        .contains("Add " + endpoint + " to management.endpoints.web.exposure.include")
        .contains("management.endpoint." + endpoint + ".access");
  }

  @Test
  void aUserWithoutAccessSeesTheReasonAndNoMembers(Browser browser, Stub stub) throws IOException {
    stub.status(403);
    browser.open(stub.page());
    browser.until("document.getElementById('problem').textContent.includes('You may not read')");
    assertThat(browser.run("return document.querySelectorAll('.member').length").asInt()).isZero();
    stub.status(200);
    stub.set(Stub.member("shop-1", "shop", "a"));
    browser.until("document.querySelectorAll('.member').length === 1");
    browser.until("document.getElementById('problem').hidden");
  }

  @Test
  void aUserWithoutALoginIsNotAskedForAPasswordEveryTwoSeconds(Browser browser, Stub stub)
      throws IOException {
    stub.status(401);
    browser.open(stub.page());
    browser.until("document.getElementById('problem').innerText.includes('Sign in')");
    browser.run(
        "window.heard = 0; new EventSource(document.body.dataset.signals)"
            + ".addEventListener('view', () => heard++)");
    browser.until("heard > 0");
    stub.status(200);
    stub.set(Stub.member("shop-1", "shop", "a"));
    browser.until("heard > 1"); // the page has received it too
    assertThat(readings(browser, stub)).as("before the user has signed in").isEqualTo(1);
    browser.click("#pause");
    browser.click("#pause");
    browser.until("document.querySelectorAll('.member').length === 1");
  }

  private static long readings(Browser browser, Stub stub) {
    return browser.requested().stream()
        .filter(uri -> uri.getPort() == stub.page().getPort())
        .filter(uri -> uri.getPath().equals("/actuator/gossip"))
        .count();
  }
}
