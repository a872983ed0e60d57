package io.gossip.applications;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.Base64;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/**
 * Runs the first examples of the guide and of the add-ons as they are written. They share two
 * processes, because a start takes seconds.
 */
@Tag("slow")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class GuidePagesTest {

  private static final String EXPOSURE = "management.endpoints.web.exposure.include";

  @AutoClose private static ApplicationProcess shop;
  @AutoClose private static ApplicationProcess stock;

  @BeforeAll
  static void start() throws IOException {
    Commands.assumeInstalled("sh", "curl");
    Application application = application();
    Ports ports = Ports.free();
    String seed = "--gossip.seeds=" + Ports.HOST + ":" + ports.gossip();
    shop = application.start("shop", ports, seed);
    stock = application.start("stock", seed, "--gossip.node-id=stock-1");
    shop.awaitStarted().awaitLine("Instances of stock: 1");
    stock.awaitStarted().awaitLine("Instances of shop: 1");
  }

  @Test
  void listenerPrintsASummaryOfTheJoin() {
    shop.awaitThat(() -> assertThat(shop.output()).containsPattern("In the cluster: .*joined"));
  }

  @Test
  void healthHasTheFieldsOfThePage() {
    shop.awaitThat(() ->
        assertThat(run("guide/EVENTS-AND-HEALTH"))
            .contains(page("guide/EVENTS-AND-HEALTH").jsonFields()));
  }

  @Test
  void settingsForProductionGiveAnEncryptedClusterWithZones() {
    assertThat(shop.get("/actuator/health/gossip"))
        .contains("\"cluster\":\"shop-production\"", "\"encrypted\":true");
    assertThat(shop.get("/actuator/gossip/stock-1")).contains("\"zone\":\"north\"");
  }

  @Test
  void messageReachesBothApplications() {
    stock.post("/prices");

    awaitAtBoth("/prices", "{apple=0.49}");
  }

  @Test
  void evictionReachesTheOtherCache() {
    // The first contact with the cluster may still clear the cache.
    shop.awaitThat(() -> {
      shop.post("/title/old");
      assertThat(shop.get("/title")).isEqualTo("old");
      shop.post("/database/new");
      assertThat(shop.get("/title")).isEqualTo("old");
    });

    stock.post("/title/new");

    awaitAtBoth("/title", "new");
  }

  @Test
  void queuesAreAddedUp() {
    shop.post("/orders/2");
    stock.post("/orders/3");

    awaitAtBoth("/orders", "5");
  }

  @Test
  void busRefreshesAndSetsAProperty() {
    assertThat(run("add-ons/BUS")).isEqualTo("<204><204><204>");

    stock.awaitLine("The configuration was read again");
    awaitAtBoth("/limit", "7");
  }

  @Test
  void aSpringBootTestStaysOutOfTheClusterOfItsApplication() throws IOException {
    Pom pom = Pom.of(Pom.STARTER, Pom.boot("test"), "org.junit.platform:junit-platform-launcher");
    String source = template("testing").formatted(page("guide/TESTING").firstExample("java"));
    Application test =
        Application.compileText("testing.Shop", source, pom.classPath())
            .withJvmOptions(
                "-Dgossip.seeds=" + Ports.HOST + ":" + shop.ports().gossip(),
                "-Dgossip.cluster-name=shop-production",
                "-Dgossip.encryption.keys=" + key());

    try (ApplicationProcess process = test.start("tested")) {
      assertThat(process.awaitLine("Tests passed: ")).as(process::output).endsWith(": 1");
    }
    assertThat(shop.get("/actuator/gossipevents")).doesNotContain("tested");
  }

  @Test
  @Order(Integer.MAX_VALUE) // it ends a process that the others need
  void endpointsExplainAKilledInstance() {
    stock.close();

    shop.awaitLine("Instances of stock: 0");
    shop.awaitThat(() ->
        assertThat(run("reference/HOW-IT-WORKS")).containsSubsequence("\"FAILED\"", "\"reason\""));
    shop.awaitThat(() ->
        assertThat(run("guide/TROUBLESHOOTING"))
            .contains("\"problems\"")
            .containsSubsequence("\"notCalled\"", "<200>", "\"FAILED\"", "stock-1", "<200>"));
  }

  private static Application application() throws IOException {
    String members =
        firstExamples("java", "guide/EVENTS-AND-HEALTH", "add-ons/MESSAGES", "add-ons/NUMBERS")
            .collect(joining());
    String source =
        template("guide").formatted(members, page("add-ons/CACHES").firstExample("java"));
    Pom pom =
        Pom.of(
            Pom.STARTER,
            Pom.boot("webmvc"),
            Pom.boot("cache"),
            "org.springframework.cloud:spring-cloud-bus");
    Application application = Application.compileText("guide.Shop", source, pom.classPath());
    String yaml =
        firstExamples(
                "yaml",
                "guide/EVENTS-AND-HEALTH",
                "guide/DEPLOYING",
                "guide/SECURITY",
                "guide/TROUBLESHOOTING",
                "add-ons/CACHES",
                "add-ons/BUS")
            .collect(joining("---\n"));
    Files.writeString(application.classes().resolve("application.yml"), yaml);
    return application.withJvmOptions(
        "-DGOSSIP_KEY=" + key(), "-DZONE=north", "-D" + EXPOSURE + "=" + exposedBy(yaml));
  }

  /** Returns the endpoints of all pages, because a later list would replace an earlier one. */
  private static String exposedBy(String yaml) {
    return Pattern.compile(Pattern.quote(EXPOSURE) + ": (.*)")
        .matcher(yaml)
        .results()
        .map(line -> line.group(1))
        .collect(joining(","));
  }

  private static String key() {
    return Base64.getEncoder()
        .encodeToString("a key for the examples of pages.".getBytes(StandardCharsets.UTF_8));
  }

  private static void awaitAtBoth(String path, String answer) {
    shop.awaitThat(() -> assertThat(shop.get(path)).isEqualTo(answer));
    stock.awaitThat(() -> assertThat(stock.get(path)).isEqualTo(answer));
  }

  /** Runs the first commands of this page against the shop. */
  private static String run(String name) {
    return Commands.curl(shop, "", page(name).firstExample("sh"));
  }

  private static Stream<String> firstExamples(String language, String... pages) {
    return Stream.of(pages).map(name -> page(name).firstExample(language));
  }

  private static ManualPage page(String name) {
    return ManualPage.read("docs/" + name + ".md");
  }

  private static String template(String name) throws IOException {
    return Files.readString(
        Build.MODULE.resolve("src/test/resources/" + name + "-application.txt"));
  }
}
