package io.gossip.applications;

import static java.util.Map.entry;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.applications.CalledService.Source;
import io.gossip.applications.StockServer.Mode;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Runs each cell of the table in docs/reference/RETRIES.md. */
@Tag("slow")
@Isolated("it starts nine applications")
class ClientTableTest {

  private record Client(ApplicationProcess process, String path) {}

  /** A service for one client, and whether its cell says yes. */
  private record Cell(String row, CalledService service, boolean isYes) {

    @Override
    public String toString() {
      return row + " (" + service.name + ")";
    }
  }

  private static final String FEIGN = "--spring.cloud.openfeign.";
  private static final int FIRST_COLUMN = 3;
  private static final int ENDED = FIRST_COLUMN + 3;

  private static final List<ApplicationProcess> processes = new ArrayList<>();
  private static final Map<String, List<Client>> rows = new LinkedHashMap<>();

  private final List<Cell> cells = new ArrayList<>();

  @BeforeAll
  static void start() {
    ApplicationProcess relay = relay(Relays.CLIENTS);
    ApplicationProcess feignOfJdk = relay(Relays.CLIENTS, FEIGN + "http2client.enabled=true");
    ApplicationProcess feignWithoutRedirects =
        relay(
            Relays.CLIENTS.with("org.springframework.retry:spring-retry"),
            FEIGN + "http2client.enabled=true",
            FEIGN + "client.config.default.follow-redirects=false");
    ApplicationProcess feignOfApache = relay(Relays.CLIENTS.with("io.github.openfeign:feign-hc5"));
    String blocking = "`RestClient`, `RestTemplate`, blocking HTTP interfaces | ";
    String reactive = "`WebClient`, reactive HTTP interfaces | ";
    add(blocking + "JDK, Reactor Netty, Jetty", relay, blockingClients("jdk", "reactor", "jetty"));
    add(blocking + "Apache, `HttpURLConnection`", relay, blockingClients("apache", "simple"));
    String notSeen = blocking + "[not seen](#let-the-starter-see-the-request-factory)";
    add(notSeen, relay, blockingClients("buffering"));
    add(notSeen, relay, "bare-builder");
    add(reactive + "Reactor Netty", relay, reactiveClients("reactor"));
    add(reactive + "JDK, Apache", relay, reactiveClients("jdk", "apache"));
    add(reactive + "Jetty", relay, reactiveClients("jetty"));
    add("Feign | `HttpURLConnection`", relay, "feign");
    add("Feign | JDK", feignOfJdk, "feign");
    add("Feign | JDK, with `follow-redirects=false`", feignWithoutRedirects, "feign");
    add("Feign | Apache", feignOfApache, "feign");
    add(
        "reactive gateway | Reactor Netty",
        started(() -> Relays.start("fluxgateway.FluxGateway", Relays.GATEWAY)),
        "gateway");
    Stream.of(
            entry("jdk", "JDK, Reactor Netty"),
            entry("reactor", "JDK, Reactor Netty"),
            entry("jetty", "Jetty"),
            entry("http-components", "Apache"))
        .forEach(each ->
            add(
                "gateway for Web MVC | " + each.getValue(),
                mvcGateway(each.getKey()),
                "mvc-gateway"));
  }

  @AfterAll
  static void stop() {
    processes.forEach(ApplicationProcess::close);
  }

  @AfterEach
  void stopInstances() {
    cells.parallelStream().forEach(cell -> cell.service.close());
  }

  @Test
  void eachRowIsRun() throws IOException {
    assertThat(table().keySet()).containsExactlyElementsOf(rows.keySet());
  }

  @ParameterizedTest
  @CsvSource({"0, GET, ''", "1, POST, apple", "2, POST, ''"})
  void aRefusedCallGoesToAnotherInstanceWhereTheTableSaysSo(int column, String method, String body)
      throws IOException {
    for (Cell cell : column(FIRST_COLUMN + column, "near", "far")) {
      cell.service.first().closePort();

      String result = cell.service.call(method, body).join();

      assertThat(cell.service.servers.get(1).received)
          .as("%s: %s", cell, result)
          .hasSize(cell.isYes ? 1 : 0);
      assertThat(result.startsWith("200")).as("%s: %s", cell, result).isEqualTo(cell.isYes);
    }
  }

  @ParameterizedTest
  @EnumSource(names = {"BREAK", "CRASH"})
  void eachClientRetriesAGetWhoseConnectionBreaks(Mode mode) throws IOException {
    for (Cell cell : column(FIRST_COLUMN, "near", "far")) {
      cell.service.first().mode = mode;

      assertThat(cell.service.call("GET", "").join()).as("%s", cell).startsWith("200");
    }
  }

  @Test
  void onlyAGatewayDropsTheHeaderOfALane() throws IOException {
    for (Cell cell : column(FIRST_COLUMN, "near")) {
      cell.service.call("GET", "", "Gossip-Lane", "ada").join();

      assertThat(cell.service.first().received).hasSize(1);
      assertThat(cell.service.first().headers.contains("gossip-lane"))
          .as("%s", cell)
          .isEqualTo(!cell.row.contains("gateway"));
    }
  }

  @ParameterizedTest
  @CsvSource({"apple", "''"})
  void noClientRepeatsAPostWhoseRedirectIsRefused(String body) throws IOException {
    for (Cell cell : column(FIRST_COLUMN, "near", "far")) {
      cell.service.first().mode = Mode.STOP_AND_REDIRECT;

      String result = cell.service.call("POST", body).join();

      assertThat(cell.service.first().received).as("%s: %s", cell, result).hasSize(1);
      assertThat(cell.service.servers.get(1).received).as("%s: %s", cell, result).isEmpty();
    }
  }

  @ParameterizedTest
  @EnumSource(names = {"HOLD", "HOLD_BODY"})
  void aCallToAVanishedHostIsEndedWhereTheTableSaysSo(Mode mode) throws IOException {
    List<Cell> all = column(ENDED, "near");
    List<Cell> ended = all.stream().filter(Cell::isYes).toList();
    List<Cell> others = all.stream().filter(cell -> !cell.isYes).toList();
    all.forEach(cell -> cell.service.hold(mode));

    others.parallelStream().forEach(cell -> cell.service.vanish());
    others.forEach(cell -> cell.service.awaitMembers(0));
    ended.parallelStream().forEach(cell -> cell.service.vanish());

    for (Cell cell : ended) {
      String result = cell.service.held.join();
      assertThat(result).as("%s", cell).doesNotContain("interrupted: true", "no end", "Timeout");
      if (mode == Mode.HOLD || !cell.row.contains("gateway")) { // a gateway has begun to answer
        assertThat(result).as("%s", cell).contains("has been silent for 2 s");
      }
    }
    for (Cell cell : others) {
      cell.service.first().release();
      assertThat(cell.service.held.join()).as("%s", cell).isEqualTo(cell.service.answerOf(0));
    }
  }

  private List<Cell> column(int index, String... zones) throws IOException {
    table()
        .forEach((row, texts) -> {
          assertThat(texts.get(index)).isIn("yes", "no");
          for (Client client : rows.getOrDefault(row, List.of())) {
            CalledService service =
                new CalledService(client.process, client.path, Source.MEMBERS, zones);
            cells.add(new Cell(row, service, texts.get(index).equals("yes")));
          }
        });
    cells.forEach(cell -> cell.service.awaitMembers(zones.length));
    return cells;
  }

  /** Returns the cells of each row, by its client and library. */
  private static Map<String, List<String>> table() throws IOException {
    Map<String, List<String>> table = new LinkedHashMap<>();
    for (String line : Files.readAllLines(Build.ROOT.resolve("docs/reference/RETRIES.md"))) {
      if (line.matches("\\|.*\\| (yes|no) \\|")) {
        List<String> texts = Stream.of(line.split("\\|", -1)).map(String::strip).toList();
        table.put(texts.get(1) + " | " + texts.get(2), texts);
      }
    }
    return table;
  }

  private static void add(String row, ApplicationProcess process, String... paths) {
    for (String path : paths) {
      rows.computeIfAbsent(row, any -> new ArrayList<>()).add(new Client(process, path));
    }
  }

  private static String[] blockingClients(String... libraries) {
    return paths(libraries, "-rest-client", "-rest-template", "-interface");
  }

  private static String[] reactiveClients(String... libraries) {
    return paths(libraries, "-web-client", "-reactive-interface");
  }

  private static String[] paths(String[] libraries, String... clients) {
    return Stream.of(libraries)
        .flatMap(library -> Stream.of(clients).map(library::concat))
        .toArray(String[]::new);
  }

  private static ApplicationProcess relay(Pom pom, String... arguments) {
    return started(() -> Relays.start("relay.Relay", pom, arguments));
  }

  private static ApplicationProcess mvcGateway(String library) {
    Pom pom =
        Relays.MVC_GATEWAY.with(
            "io.projectreactor.netty:reactor-netty-http",
            "org.eclipse.jetty:jetty-client",
            "org.apache.httpcomponents.client5:httpclient5");
    return started(() ->
        Relays.start(
            "mvcgateway.MvcGateway", pom, "--spring.http.clients.imperative.factory=" + library));
  }

  private static ApplicationProcess started(Supplier<ApplicationProcess> start) {
    processes.add(start.get());
    return processes.get(processes.size() - 1).awaitStarted();
  }
}
