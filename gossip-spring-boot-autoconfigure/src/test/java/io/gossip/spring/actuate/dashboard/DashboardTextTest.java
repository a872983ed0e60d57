package io.gossip.spring.actuate.dashboard;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.spring.Cluster;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What members announce stays text, on the page and in its commands. */
@InBrowser
class DashboardTextTest {

  private static final String MARKUP = "\"'><img/src=x/onerror=window.hacked=1>";
  private static final String SHELL = "a'$(id>hacked)`id`\\\"!;&=%/é";

  @Test
  void markupInNamesIsShownAsItIsAndHiddenValuesStayHidden(Browser browser, Scene scene) {
    var shop = scene.shop();
    Map<String, String> state = Scene.offer("stock", 9001, MARKUP);
    state.put("meta." + MARKUP, "hunter2");
    state.put("service.instance", "shop-\u202e1-kcots");
    scene.node(shop, MARKUP, MARKUP, state);

    for (String query :
        List.of(
            "",
            "?view=members",
            "?view=map",
            "?view=history",
            "?service=stock",
            "?member=" + encoded(MARKUP))) {
      browser.open(shop, query);
      browser.sees("#view", MARKUP);
      assertThat(browser.run("return document.images.length").asInt()).isZero();
      assertThat(browser.text("return document.documentElement.outerHTML"))
          .doesNotContain("hunter2", "\u202e");
    }
    assertThat(browser.shown("#view")).contains("shop-\ufffd1-kcots", "= ******");
    browser.assertOnlyLocalRequestsAndNoErrors();
  }

  @Test
  void injectedScriptDoesNotRun(Browser browser, Scene scene) {
    browser.open(scene.shop(), "");

    browser.run(
        "const script = document.createElement('script'); script.textContent = 'window.hacked = 1'; document.body.append(script)");

    assertThat(browser.run("return window.hacked === undefined").asBoolean()).isTrue();
    assertThat(browser.errorsAndWarnings())
        .anyMatch(said -> said.contains("Content Security Policy"));
  }

  @Test
  void copiedCommandsDoWhatTheySayInAShellWhateverTheNameIs(
      Browser browser, Scene scene, @TempDir Path folder) throws Exception {
    var shop =
        scene.shop(
            "management.endpoints.web.exposure.include=*",
            "management.endpoints.access.default=unrestricted");
    var stock =
        scene.instance("stock-1", "gossip.node-id=" + SHELL, "gossip.instance.version=" + SHELL);
    scene.instance("stock-2", "gossip.instance.version=2");
    Cluster.awaitInstances(shop, "stock", 2);

    browser.open(shop, "?service=stock");
    runCopied(browser, "Withdraw version a", folder);
    browser.sees("tr[data-key=stock]", SHELL + " × 1 0 %");
    assertThat(browser.shown(".command")).doesNotContain("Withdraw");
    runCopied(browser, "Send all calls to version 2", folder);
    browser.sees("tr[data-key=stock]", "2 × 1 100 %");
    runCopied(browser, "Send all calls to version a", folder);
    browser.sees("tr[data-key=stock]", "2 × 1 0 %", SHELL + " × 1 100 %");
    runCopied(browser, "Remove all shares", folder);
    browser.until("!document.querySelector('tr[data-key=stock]').innerText.includes('100 %')");

    browser.open(shop, "?member=" + encoded(SHELL));
    runCopied(browser, "Take a", folder);
    browser.sees("#view", "Status OUT_OF_SERVICE");
    runCopied(browser, "End a status", folder);
    browser.sees("#view", "Status UP");
    stock.close();
    runCopied(browser, "Forget a", folder);
    browser.sees("#view", "knows no such member");

    assertThat(folder).isEmptyDirectory();
  }

  /** Copies a command with its button, and runs it. */
  private static void runCopied(Browser browser, String title, Path folder)
      throws IOException, InterruptedException {
    String command = ".command[data-key^='" + title + "']";
    browser.sees(command, title);
    browser.click(command + " summary");
    browser.run("document.addEventListener('copy', () => window.copied = String(getSelection()))");
    browser.click(command + " button");
    Process shell =
        new ProcessBuilder("sh", "-c", browser.text("return window.copied"))
            .directory(folder.toFile())
            .redirectErrorStream(true)
            .start();
    assertThat(shell.waitFor(Cluster.PATIENCE)).isTrue();
    assertThat(shell.exitValue()).isZero();
  }

  private static String encoded(String text) {
    return URLEncoder.encode(text, StandardCharsets.UTF_8);
  }
}
