package io.gossip.applications;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.regex.Pattern;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Eureka's real clients at two members, set up as the manual says, and its real server beside them.
 */
@Tag("slow")
class EurekaClientsTest {

  private static final ManualPage PAGE = ManualPage.read("docs/how-to/EUREKA-CLIENTS.md");
  private static final String PASSWORD = "for-this-test";
  private static final String SET_PASSWORD = "--EUREKA_PASSWORD=" + PASSWORD;
  private static final String INSTANCES = "/actuator/gossipinstances";
  private static final int ANSWERING = Ports.next();
  private static final int NOT_JOINED = Ports.next();

  private static Application web;
  @AutoClose private static ApplicationProcess seed;
  @AutoClose private static ApplicationProcess notJoined;
  @AutoClose private static ApplicationProcess books;

  @BeforeAll
  static void start() throws IOException {
    Application bare = Application.compile("empty.Empty", Pom.of(Pom.STARTER));
    web =
        Application.compile(
            "empty.Empty",
            Pom.of(
                Pom.STARTER, Pom.boot("webmvc"), "io.micrometer:micrometer-registry-prometheus"));
    seed = bare.start("seed", settings(0), SET_PASSWORD, "--gossip.eureka.port=" + ANSWERING);
    notJoined =
        bare.start(
            "lost",
            settings(0),
            SET_PASSWORD,
            "--gossip.eureka.port=" + NOT_JOINED,
            "--gossip.seeds=" + Ports.HOST + ":" + Ports.next());
    books =
        web.start(
            "books",
            seed.asSeed(),
            "--management.endpoints.web.exposure.include=prometheus,gossipinstances",
            "--gossip.node-id=books-1",
            "--gossip.instance.metadata[1st_team/name]=<a> & b");
    notJoined.awaitStarted();
    books
        .awaitStarted()
        .awaitThat(() -> assertThat(get(ANSWERING, "apps", "xml").body()).contains("UP_1_"));
  }

  @ParameterizedTest
  @CsvSource({"2.7.18, 2021.0.9", "3.5.16, 2025.0.3"})
  void springCallsMembersFollowsAReplacementAndIsListedUntilItStops(String boot, String cloud)
      throws IOException {
    try (ApplicationProcess client =
        outsider(boot, cloud)
            .start(
                "outsider",
                settings(1),
                SET_PASSWORD,
                "--eureka.instance.hostname=" + Ports.HOST,
                "--eureka.instance.lease-renewal-interval-in-seconds=2",
                "--eureka.client.registry-fetch-interval-seconds=2")) {
      client.awaitThat(() -> assertThat(client.get("/call/books")).contains(books.url("/")));

      for (int i = 0; i < 2; i++) {
        try (ApplicationProcess stock = web.start("stock", seed.asSeed())) {
          client.awaitThat(() ->
              assertThat(client.get("/ports/stock")).isEqualTo("[" + stock.ports().http() + "]"));
        }
      }
      client.awaitThat(() -> assertThat(client.get("/ports/stock")).isEqualTo("[]"));
      assertThat(client.get("/ports/outsider")).isEqualTo("[" + client.ports().http() + "]");

      cancelRegistrations();
      client.awaitThat(() -> assertThat(books.get(INSTANCES)).contains(client.url("")));
      client.stop();
      books.awaitThat(() -> assertThat(books.get(INSTANCES)).doesNotContain(client.url("")));
    }
  }

  @ParameterizedTest
  @CsvSource({"2.7.18, 2021.0.9", "3.5.16, 2025.0.3"})
  void springGivesUpOnAMemberThatHangs(String boot, String cloud) throws IOException {
    try (ServerSocket silent = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
        ApplicationProcess client =
            outsider(boot, cloud)
                .start(
                    "outsider",
                    settings(1),
                    SET_PASSWORD,
                    "--eureka.client.service-url.defaultZone=http://"
                        + Ports.HOST
                        + ":"
                        + silent.getLocalPort()
                        + "/eureka/")) {
      client.awaitLine("Started Outsider");
      assertThat(client.output()).contains("Read timed out");
    }
  }

  private static Application outsider(String boot, String cloud) {
    Pom pom = Pom.of(Pom.boot("web"), Pom.cloud("netflix-eureka-client")).withSpring(boot, cloud);
    return Application.compileForOlderJava("outsider.Outsider", pom);
  }

  @Test
  void clientThatTakesTheStarterIsNotHeldBackByTheEchoOfItsOwnStatus() throws IOException {
    Commands.assumeInstalled("curl");
    Pom pom = Pom.of(Pom.STARTER, Pom.boot("webmvc"), Pom.cloud("netflix-eureka-client"));
    try (ApplicationProcess both =
        Application.compile("empty.Empty", pom)
            .start(
                "both",
                "--eureka.instance.hostname=" + Ports.HOST,
                settings(1),
                SET_PASSWORD,
                seed.asSeed(),
                "--eureka.client.register-with-eureka=true",
                "--eureka.client.registry-fetch-interval-seconds=1",
                "--logging.level.com.netflix.discovery.DiscoveryClient=debug",
                "--management.endpoints.web.exposure.include=gossip",
                "--management.endpoint.gossip.access=unrestricted")) {
      setStatus(both.awaitStarted(), "OUT_OF_SERVICE", "OUT_OF_SERVICE");
      long before = fetches(both);
      both.awaitThat(() -> assertThat(fetches(both)).isGreaterThan(before + 10));

      setStatus(both, "CANCEL_OVERRIDE", "UP");
    } finally {
      books.awaitThat(
          () -> assertThat(get(ANSWERING, "apps", "xml").body()).doesNotContain("BOTH"));
    }
  }

  private static void setStatus(ApplicationProcess member, String status, String listed) {
    Commands.curl(
        member,
        "-H 'Content-Type: application/json'",
        "curl -d '{\"status\":\"" + status + "\"}' localhost:8080/actuator/gossip");
    member.awaitThat(() ->
        assertThat(get(ANSWERING, "apps/" + member.name(), "xml").body())
            .contains("<status>" + listed));
  }

  private static long fetches(ApplicationProcess client) {
    return client.output().lines().filter(line -> line.contains("Completed cache refresh")).count();
  }

  @Test
  void nodeFindsTheMembersAndRegisters() {
    Commands.assumeInstalled("node");
    assumeTrue(
        Files.exists(Path.of(System.getenv().getOrDefault("NODE_PATH", ""), "eureka-js-client")),
        "eureka-js-client is not in NODE_PATH");
    List<String> command =
        List.of(
            "env",
            "HOST=" + Ports.HOST,
            "EUREKA_PASSWORD=" + PASSWORD,
            "node",
            "-e",
            onLoopback(PAGE.examples("js").get(0)));

    try (ApplicationProcess node = ApplicationProcess.start("node", Ports.free(), command)) {
      assertThat(node.awaitLine("homePageUrl")).contains(books.url("/"));
      node.awaitThat(() -> assertThat(books.get(INSTANCES)).contains(":covers:3000"));
    }
  }

  @Test
  void commandsOfTheManualSetAMemberOutOfServiceAndBack() throws IOException {
    Commands.assumeInstalled("curl");
    ManualPage page =
        ManualPage.read("docs/reference/ACTUATOR.md").from("## Take an instance out of service");
    Path settings =
        Files.writeString(
            Build.newFolder("settings").resolve("ops.yml"), page.firstExample("yaml"));
    try (ApplicationProcess ops =
        web.start("ops", seed.asSeed(), "--spring.config.import=file:" + settings)) {
      ops.awaitThat(() -> assertThat(ops.get(INSTANCES)).contains("books-1"));
      List<String> commands = page.firstExample("sh").lines().toList();
      assertThat(Commands.curl(ops, "", commands.get(0))).contains("<200>");
      ops.awaitThat(() ->
          assertThat(Commands.curl(ops, "", commands.get(1)))
              .contains("OUT_OF_SERVICE", "gossipinstances of ops"));
      assertThat(Commands.curl(ops, "", commands.get(2))).contains("<200>");
    }
    books.awaitThat(() ->
        assertThat(get(ANSWERING, "apps", "xml").body()).contains(">UP_1_<").doesNotContain("OPS"));
  }

  @Test
  void prometheusScrapesTheMembers() throws IOException {
    Commands.assumeInstalled("prometheus");
    Path folder = Build.newFolder("prometheus");
    Files.writeString(folder.resolve("eureka-password"), PASSWORD);
    Path file =
        Files.writeString(
            folder.resolve("prometheus.yml"),
            "global: {scrape_interval: 2s}\n" + onLoopback(PAGE.examples("yaml").get(3)));
    Ports ports = Ports.free();
    List<String> command =
        List.of(
            "prometheus",
            "--config.file=" + file,
            "--storage.tsdb.path=data",
            "--web.listen-address=" + Ports.HOST + ":" + ports.http());

    try (ApplicationProcess prometheus = ApplicationProcess.start("prometheus", ports, command)) {
      prometheus.awaitThat(
          () -> assertThat(prometheus.get("/api/v1/query?query=up%3D%3D1")).contains(idOfBooks()));
    }
  }

  @Test
  void realServerWithTheSameInstanceGivesTheSameAnswers() {
    try (ApplicationProcess eureka = RealEureka.start(RealEureka.server(), false)) {
      Ports ports = eureka.ports();
      eureka.awaitStarted().awaitLine("Started Eureka Server");
      String instance = get(ANSWERING, "instances/" + idOfBooks(), "json").body();
      HttpRequest.Builder registration =
          request(ports.http(), "apps/BOOKS")
              .header("Content-Type", "application/json")
              .POST(HttpRequest.BodyPublishers.ofString(instance));
      assertThat(eureka.send(registration).statusCode()).isEqualTo(204);

      SoftAssertions softly = new SoftAssertions();
      for (String path :
          List.of(
              "apps",
              "apps/",
              "apps/books",
              "apps/BOOKS/" + idOfBooks(),
              "instances/" + idOfBooks(),
              "vips/books",
              "svips/books",
              "vips/none",
              "apps/NONE",
              "apps/BOOKS/none",
              "instances/none")) {
        for (String type : List.of("json", "xml")) {
          softly
              .assertThat(parts(get(ANSWERING, path, type)))
              .as("%s as %s", path, type)
              .containsExactlyInAnyOrderElementsOf(parts(get(ports.http(), path, type)));
        }
      }
      compareWrites(ports.http(), softly);
      softly.assertAll();
    }
  }

  private static void compareWrites(int eureka, SoftAssertions softly) {
    String body = RealEureka.registration("OLD", "a:1", 1);
    List<String> steps =
        List.of(
            "PUT /a:1",
            "DELETE /a:1",
            "PUT /a:1/status?value=UP",
            "PUT /a:1/metadata?a=b",
            "POST / " + body.replace("hostName", "other"),
            "POST / " + body.replace("OLD", "NEW"),
            "POST / " + body,
            "PUT /a%3A1?status=UP&lastDirtyTimestamp=1000",
            "PUT /a:1?lastDirtyTimestamp=999",
            "PUT /a:1?lastDirtyTimestamp=1001",
            "POST / " + body.replace("1000", "999").replace("UP", "DOWN"),
            "PUT /a:1/metadata?a=b",
            "POST / " + body.replace("1000", "9000000000001"),
            "PUT /a:1/status?value=OUT_OF_SERVICE",
            "POST / " + body.replace("1000", "9000000000002"),
            "PUT /a:1",
            "DELETE /a:1/status?value=UP",
            "POST / " + body.replace("1000", "9000000000003").replace("UP", "DOWN"),
            "PUT /a:1/status?value=UP",
            "DELETE /a:1");
    for (String step : steps) {
      softly.assertThat(write(ANSWERING, step)).as(step).isEqualTo(write(eureka, step));
      for (String type : List.of("json", "xml")) {
        softly
            .assertThat(parts(get(ANSWERING, "apps/OLD/a:1", type)))
            .as("after %s", step)
            .filteredOn(part -> !part.contains("gossip.status-cause"))
            .containsExactlyInAnyOrderElementsOf(parts(get(eureka, "apps/OLD/a:1", type)));
      }
    }
  }

  private static int write(int port, String step) {
    String[] words = (step + " ").split(" ", 3);
    return seed.send(
            request(port, "apps/OLD" + words[1])
                .header("Content-Type", "application/json")
                .method(words[0], HttpRequest.BodyPublishers.ofString(words[2])))
        .statusCode();
  }

  /** A client that is killed leaves its registration behind. */
  @AfterEach
  void leaveOnlyBooksInTheList() {
    cancelRegistrations();
    seed.awaitThat(() -> assertThat(get(ANSWERING, "apps", "xml").body()).contains(">UP_1_<"));
  }

  private static void cancelRegistrations() {
    Pattern.compile("<instanceId>(.*?)<.*?<app>(.*?)<")
        .matcher(get(ANSWERING, "apps", "xml").body())
        .results()
        .forEach(each ->
            seed.send(request(ANSWERING, "apps/" + each.group(2) + "/" + each.group(1)).DELETE()));
  }

  /** Returns the status, the type and the fields, without the differences that the page names. */
  private static List<String> parts(HttpResponse<String> response) {
    String text =
        response.statusCode() != 200
            ? ""
            : response.headers().allValues("Content-Type") + "," + response.body();
    return Pattern.compile("\\s*[,{}<]")
        .splitAsStream(
            response.statusCode()
                + ","
                + text.replace("MODIFIED", "ADDED")
                    .replace("<status>OUT_OF_SERVICE", "<status>DOWN")
                    .replaceAll("(Timestamp|versions__delta)([\":>]+)-?\\d+", "$1$2"))
        .toList();
  }

  private static HttpResponse<String> get(int port, String path, String type) {
    return seed.send(request(port, path).header("Accept", "application/" + type));
  }

  private static HttpRequest.Builder request(int port, String path) {
    byte[] credential = ("fleet:" + PASSWORD).getBytes(StandardCharsets.UTF_8);
    return HttpRequest.newBuilder(
            URI.create("http://" + Ports.HOST + ":" + port + "/eureka/" + path))
        .header("Authorization", "Basic " + Base64.getEncoder().encodeToString(credential));
  }

  private static String idOfBooks() {
    return Ports.HOST + ":books:" + books.ports().http();
  }

  private static String settings(int example) throws IOException {
    Path file = Build.newFolder("settings").resolve("example.yml");
    return "--spring.config.import=file:"
        + Files.writeString(file, onLoopback(PAGE.examples("yaml").get(example)));
  }

  private static String onLoopback(String example) {
    String local =
        example
            .replace("seed-0.internal:8761", Ports.HOST + ":" + ANSWERING)
            .replace("seed-1.internal:8761", Ports.HOST + ":" + NOT_JOINED);
    assertThat(local).doesNotContain(".internal");
    return local;
  }
}
