package io.gossip.spring.actuate.dashboard;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.gossip.spring.Cluster;
import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.opentest4j.TestAbortedException;
import org.slf4j.LoggerFactory;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.util.FileSystemUtils;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** A Chromium without a window, controlled over the W3C's WebDriver protocol. */
final class Browser implements AutoCloseable {

  static final String TAB = "\uE004";
  static final String ENTER = "\uE007";

  static final String RIGHT = "\uE014";

  private static final String MISSING =
      "No browser: the tests of the dashboard are skipped. Install chromium and chromedriver"
          + " (Debian: apt-get install chromium chromium-driver) to run them.";

  private static final Duration PATIENCE = Duration.ofSeconds(30);
  private static final Pattern PORT = Pattern.compile("on port (\\d+)");

  private final HttpClient client = HttpClient.newHttpClient();
  private final JsonMapper json = JsonMapper.shared();
  private final Path profile;
  private final Process driver;
  private final String session;
  private final List<JsonNode> requests = new ArrayList<>();

  /**
   * Starts a browser. If none is installed, the test is skipped, and a warning says how to install
   * one.
   */
  static Browser start() {
    String chromium = onPath("chromium", "chromium-browser", "google-chrome");
    String driver = onPath("chromedriver");
    if (chromium == null || driver == null) {
      LoggerFactory.getLogger(Browser.class).warn(MISSING);
      throw new TestAbortedException(MISSING);
    }
    try {
      return new Browser(driver, chromium);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static @Nullable String onPath(String... names) {
    String path = Objects.requireNonNullElse(System.getenv("PATH"), "");
    return Stream.of(names)
        .flatMap(name -> Stream.of(path.split(File.pathSeparator)).map(dir -> Path.of(dir, name)))
        .filter(Files::isExecutable)
        .map(Path::toString)
        .findFirst()
        .orElse(null);
  }

  private Browser(String executable, String chromium) throws IOException {
    profile = Files.createTempDirectory("gossip-browser");
    driver = new ProcessBuilder(executable, "--port=0").redirectErrorStream(true).start();
    URI address = URI.create("http://127.0.0.1:" + port() + "/session");
    Map<String, Object> options =
        Map.of(
            "binary",
            chromium,
            "args",
            List.of(
                "--headless",
                "--no-sandbox",
                "--disable-gpu",
                "--disable-quic",
                "--disable-dev-shm-usage",
                "--no-first-run",
                "--disable-background-networking",
                "--disable-component-update",
                "--disable-sync",
                "--window-size=1280,1000",
                "--user-data-dir=" + profile));
    JsonNode created =
        send(
            "POST",
            address.toString(),
            Map.of(
                "capabilities",
                Map.of(
                    "alwaysMatch",
                    Map.of(
                        "goog:chromeOptions",
                        options,
                        "goog:loggingPrefs",
                        Map.of("browser", "ALL", "performance", "ALL"),
                        "unhandledPromptBehavior",
                        "ignore"))));
    session = address + "/" + created.path("sessionId").asString();
  }

  /**
   * Returns the port that the driver has chosen and printed. Its later output is read and ignored.
   */
  private int port() throws IOException {
    BufferedReader output = driver.inputReader(StandardCharsets.UTF_8);
    for (String line = output.readLine(); line != null; line = output.readLine()) {
      Matcher said = PORT.matcher(line);
      if (line.contains("started successfully") && said.find()) {
        Thread reader = new Thread(() -> output.lines().forEach(later -> {}), "chromedriver");
        reader.setDaemon(true);
        reader.start();
        return Integer.parseInt(said.group(1));
      }
    }
    throw new IllegalStateException("chromedriver did not start");
  }

  void open(URI page) {
    send("POST", session + "/url", Map.of("url", page.toString()));
  }

  /** Opens the dashboard of an application with a query, such as {@code ?view=map}. */
  void open(ConfigurableApplicationContext application, String query) {
    open(Cluster.management(application, Scene.PAGE + query));
  }

  void back() {
    send("POST", session + "/back", Map.of());
  }

  /** Returns the visible text of all elements that match a selector, with single blanks. */
  String shown(String selector) {
    return text(
        "return [...document.querySelectorAll(arguments[0])].map((each) => each.innerText).join(' ').replace(/\\s+/g, ' ').trim()",
        selector);
  }

  /** Waits until the elements of a selector show all these texts, and returns what they show. */
  String sees(String selector, String... texts) {
    AtomicReference<String> seen = new AtomicReference<>("");
    await()
        .atMost(PATIENCE)
        .pollInterval(Duration.ofMillis(50))
        .untilAsserted(() -> {
          seen.set(shown(selector));
          assertThat(seen.get()).as(selector).contains(texts);
        });
    return Objects.requireNonNull(seen.get());
  }

  String title() {
    return text("return document.title");
  }

  /** Returns the tone of the verdict: good, warn, bad or none. */
  String tone() {
    return text("return document.querySelector('.verdict').dataset.tone");
  }

  /** Replaces the words in the search field, as a user does. */
  void search(String words) {
    run("document.getElementById('search').focus(); document.getElementById('search').select()");
    press(words);
    until("new URLSearchParams(location.search).get('q') === arguments[0]", words);
  }

  /** Checks that nothing reaches beyond the width of the page, or is cut off. */
  void assertFitsItsWidth() {
    assertThat(
            run(
                "return [...document.querySelectorAll('body *:not(.unseen, input, svg, svg *)')].filter((each) => each.getBoundingClientRect().right > document.documentElement.clientWidth || each.scrollWidth > each.clientWidth + 1).map((each) => each.outerHTML.slice(0, 200))"))
        .extracting(JsonNode::asString)
        .isEmpty();
  }

  /** Runs a function body in the page and returns its result. */
  JsonNode run(String script, Object... arguments) {
    return send(
        "POST", session + "/execute/sync", Map.of("script", script, "args", List.of(arguments)));
  }

  String text(String script, Object... arguments) {
    return run(script, arguments).asString();
  }

  /** Waits until an expression is true in the page. */
  void until(String expression, Object... arguments) {
    await()
        .alias(expression)
        .atMost(PATIENCE)
        .pollInterval(Duration.ofMillis(20))
        .until(() -> run("return Boolean(" + expression + ")", arguments).asBoolean());
  }

  /** Presses keys as a user does: they go to the element that has the focus. */
  void press(String keys) {
    List<Map<String, Object>> actions = new ArrayList<>();
    keys.chars()
        .mapToObj(key -> String.valueOf((char) key))
        .forEach(key -> {
          actions.add(Map.of("type", "keyDown", "value", key));
          actions.add(Map.of("type", "keyUp", "value", key));
        });
    send(
        "POST",
        session + "/actions",
        Map.of("actions", List.of(Map.of("type", "key", "id", "keyboard", "actions", actions))));
  }

  /** Clicks on the middle of the first element that matches the selector. */
  void click(String selector) {
    send("POST", session + "/element/" + element(selector) + "/click", Map.of());
  }

  private String element(String selector) {
    return send("POST", session + "/element", Map.of("using", "css selector", "value", selector))
        .iterator()
        .next()
        .asString();
  }

  /** Returns whether the page has opened a dialog of the browser. */
  boolean hasDialog() {
    return request("GET", session + "/alert/text", null).statusCode() == 200;
  }

  /** Returns the warnings and errors of the page and the browser since the last call. */
  List<String> errorsAndWarnings() {
    return logs("browser").stream()
        .filter(entry -> entry.path("level").asString().matches("SEVERE|WARNING"))
        .map(entry -> entry.path("message").asString())
        .toList();
  }

  /** Returns the addresses of all requests of the page. */
  List<URI> requested() {
    logs("performance").stream()
        .map(entry -> json.readTree(entry.path("message").asString()).path("message"))
        .filter(message -> message.path("method").asString().equals("Network.requestWillBeSent"))
        .forEach(requests::add);
    return requests.stream()
        .map(message -> message.at("/params/request/url").asString())
        .filter(url -> url.startsWith("http"))
        .map(URI::create)
        .toList();
  }

  /**
   * Checks that the page sent no request to another host, and caused no warning or error, not even
   * of the content security policy.
   */
  void assertOnlyLocalRequestsAndNoErrors() {
    assertThat(requested())
        .isNotEmpty()
        .allMatch(uri -> Objects.equals(uri.getHost(), "127.0.0.1"), "to this machine");
    assertThat(errorsAndWarnings()).isEmpty();
  }

  private List<JsonNode> logs(String type) {
    List<JsonNode> entries = new ArrayList<>();
    send("POST", session + "/se/log", Map.of("type", type)).forEach(entries::add);
    return entries;
  }

  /** Sets the size of the page, whatever the size of the window. */
  void size(int width, int height) {
    command(
        "Emulation.setDeviceMetricsOverride",
        Map.of("width", width, "height", height, "deviceScaleFactor", 1, "mobile", false));
  }

  /** Sets the colour scheme of the system: {@code light} or {@code dark}. */
  void scheme(String name) {
    command(
        "Emulation.setEmulatedMedia",
        Map.of("features", List.of(Map.of("name", "prefers-color-scheme", "value", name))));
  }

  void resetEmulation() {
    command("Emulation.clearDeviceMetricsOverride", Map.of());
    command("Emulation.setEmulatedMedia", Map.of("features", List.of()));
    command("Emulation.setTimezoneOverride", Map.of("timezoneId", ""));
  }

  /** Calls a command of Chromium's own protocol. */
  void command(String name, Map<String, Object> parameters) {
    send("POST", session + "/goog/cdp/execute", Map.of("cmd", name, "params", parameters));
  }

  /** Takes a picture of the visible part of the page. */
  byte[] picture() {
    return Base64.getDecoder()
        .decode(Objects.requireNonNull(send("GET", session + "/screenshot", null).asString()));
  }

  private JsonNode send(String method, String uri, @Nullable Object body) {
    HttpResponse<String> response = request(method, uri, body);
    assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
    return json.readTree(response.body()).path("value");
  }

  private HttpResponse<String> request(String method, String uri, @Nullable Object body) {
    HttpRequest.BodyPublisher publisher =
        body == null
            ? BodyPublishers.noBody()
            : BodyPublishers.ofString(json.writeValueAsString(body));
    try {
      return client.send(
          HttpRequest.newBuilder(URI.create(uri))
              .timeout(Duration.ofSeconds(60))
              .method(method, publisher)
              .build(),
          BodyHandlers.ofString());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(e);
    }
  }

  @Override
  public void close() throws IOException {
    try {
      request("DELETE", session, null);
    } finally {
      driver.descendants().forEach(ProcessHandle::destroyForcibly);
      driver.destroy();
      await().atMost(PATIENCE).until(() -> driver.waitFor(0, TimeUnit.SECONDS));
      FileSystemUtils.deleteRecursively(profile);
    }
  }
}
