package io.gossip.applications;

import static io.gossip.applications.Movers.awaitCalls;
import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.net.http.HttpRequest;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;

/** Applications that have the starter beside the client of a real Consul agent. */
@Tag("slow")
@EnabledIf(value = "isInstalled", disabledReason = "needs the program consul on the PATH")
class ConsulTest {

  private static final String DISCOVERY = "--spring.cloud.consul.discovery.";

  private static final Ports AGENT = Ports.free();
  private static final Movers movers =
      new Movers(
          "--spring.cloud.consul.host=" + Ports.HOST,
          "--spring.cloud.consul.port=" + AGENT.http(),
          DISCOVERY + "hostname=" + Ports.HOST,
          DISCOVERY + "health-check-interval=1s",
          DISCOVERY + "query-passing=true");

  private static Application mover;
  private static ApplicationProcess agent;
  private static ApplicationProcess desk;

  static boolean isInstalled() {
    return RealConsul.PROGRAM.isPresent();
  }

  @BeforeAll
  static void start() {
    agent = movers.add(RealConsul.start(AGENT));
    mover = Application.compile("mover.Mover", Movers.pom(Pom.cloud("consul-discovery")));
    agent.awaitThat(() -> assertThat(agent.get("/v1/catalog/services")).contains("consul"));
    desk = movers.start(mover, "desk", movers.seed);
  }

  @AfterAll
  static void stop() {
    movers.close();
  }

  @Test
  void registryGivesTheSeeds() {
    movers.assertThatRegistryGivesSeeds(mover);
  }

  @Test
  void aCopyThatIsNotToBeRegisteredStaysOutWhenItsReadinessReturns() {
    try (ApplicationProcess laptop = movers.start(mover, "laptop", DISCOVERY + "register=false")) {
      awaitCalls(laptop.awaitStarted(), "desk", desk.awaitStarted());

      laptop.get("/readiness/REFUSING_TRAFFIC");
      laptop.get("/readiness/ACCEPTING_TRAFFIC");

      assertThat(agent.get("/v1/agent/services")).doesNotContain("laptop");
      assertThat(desk.get("/instances/laptop")).isEmpty();
    }
  }

  @Test
  void soDoesOneThatHasNoServiceRegistry() {
    String off = "spring.cloud.consul.service-registry.enabled";
    try (ApplicationProcess copy = movers.start(mover, "copy", "--" + off + "=false")) {
      awaitCalls(copy.awaitStarted(), "desk", desk.awaitStarted());

      assertThat(copy.output()).contains("offers no service in the cluster, because " + off);
      assertThat(desk.get("/instances/copy")).isEmpty();
    }
  }

  @Test
  void aNameAndASwitchThatCodeHasSetCountToo() {
    try (ApplicationProcess renamed =
            movers.start(mover, "globe", "--in-code=consulRegistration service.name globe-dev");
        ApplicationProcess hidden =
            movers.start(mover, "globe", "--in-code=consulDiscoveryProperties register false")) {
      renamed.awaitStarted().awaitLine("Service globe-dev is announced as UP");
      hidden.awaitStarted().awaitLine("its code has switched off the registration in consul");

      awaitCalls(desk.awaitStarted(), "globe-dev", renamed);
      assertThat(desk.get("/instances/globe")).isEmpty();
      assertThat(renamed.output().lines().filter(line -> line.startsWith("Registered with")))
          .containsExactly("Registered with ConsulDiscoveryProperties");
    }
  }

  @Test
  void nameMetadataHealthAndMaintenanceAreAsInConsul() {
    try (ApplicationProcess books =
        movers.start(
            mover,
            "books",
            DISCOVERY + "service-name=books-svc",
            DISCOVERY + "instance-id=books-1",
            DISCOVERY + "instance-zone=north",
            Movers.LOG_OVERRIDES,
            DISCOVERY + "metadata.track=canary")) {
      books.awaitStarted().awaitLine("Service books-svc is announced as UP");
      awaitCalls(desk.awaitStarted(), "books-svc", books);
      assertThat(desk.get("/instances/books-svc"))
          .contains("track=canary", "zone=north")
          .hasLineCount(1);

      // Consul selects only while it lists an instance of the service.
      try (ApplicationProcess spare = movers.start(mover, "books-svc")) {
        spare.awaitStarted();
        desk.awaitThat(() -> assertThat(desk.get("/instances/books-svc")).hasLineCount(2));
        assertThat(books.output()).doesNotContain("announced as DOWN");
        books.get("/health/DOWN");
        awaitOnly(spare);
        books.get("/health/UP");
        desk.awaitThat(() -> assertThat(desk.get("/instances/books-svc")).hasLineCount(2));

        Movers.setAtEndpoint(books, "OUT_OF_SERVICE");
        awaitOnly(spare);
        put("maintenance/books-1?enable=false");
        desk.awaitThat(() -> assertThat(desk.get("/instances/books-svc")).hasLineCount(2));

        put("maintenance/books-1?enable=true");
        awaitOnly(spare);
      }
      books.get("/readiness/REFUSING_TRAFFIC");
      assertThat(agent.get("/v1/agent/services")).doesNotContain("books-1");
      books.get("/readiness/ACCEPTING_TRAFFIC");
      assertThat(agent.get("/v1/agent/checks")).contains("_service_maintenance:books-1");
    }
  }

  @Test
  void eachCallerCallsTheMembersThatConsulListsForIt() {
    String anyHealth = DISCOVERY + "query-passing=false";
    try (ApplicationProcess well = movers.start(mover, "prices", anyHealth);
        ApplicationProcess ill =
            movers.start(mover, "prices", DISCOVERY + "instance-id=prices-2")) {
      well.awaitStarted();
      ill.awaitStarted();
      desk.awaitStarted();
      desk.awaitThat(() -> assertThat(desk.get("/instances/prices")).hasLineCount(2));
      desk.awaitThat(() ->
          assertThat(List.of(desk.get("/call/prices"), desk.get("/call/prices")))
              .doesNotHaveDuplicates());

      ill.get("/health/DOWN");
      desk.awaitLine("(prices) is not called because it is not among the instances");
      awaitCalls(desk, "prices", well);
      assertThat(well.get("/instances/prices")).hasLineCount(2);

      put("deregister/prices-2");
      well.awaitThat(() -> assertThat(well.get("/instances/prices")).hasLineCount(1));
      awaitCalls(well, "prices", well);
    }
  }

  @Test
  void callsGoOnWhenConsulForgetsAService() {
    try (ApplicationProcess maps = movers.start(mover, "maps", DISCOVERY + "instance-id=maps-1")) {
      maps.awaitStarted();
      awaitCalls(desk.awaitStarted(), "maps", maps);

      put("deregister/maps-1");

      try (ApplicationProcess caller = movers.start(mover, "atlas")) {
        awaitCalls(caller.awaitStarted(), "maps", maps);
      }
      assertThat(agent.get("/v1/agent/services")).doesNotContain("maps-1");
      assertThat(desk.get("/instances/maps")).hasLineCount(1);
    }
  }

  @Test
  void aCallerThatCannotReachConsulCallsTheMembers() {
    try (ApplicationProcess cutOff =
        movers.start(
            mover,
            "cut-off",
            "--spring.cloud.consul.port=" + Ports.next(),
            DISCOVERY + "fail-fast=false")) {
      awaitCalls(cutOff.awaitStarted(), "desk", desk.awaitStarted());
      assertThat(cutOff.get("/instances/desk")).hasLineCount(1);
    }
  }

  @Test
  void aGatewayThatCannotReachConsulKnowsTheTagsOfMembers() {
    try (ApplicationProcess ledger =
            movers.start(mover, "ledger", DISCOVERY + "tags[0]=internal,5%2C");
        ApplicationProcess gateway =
            startGateway(
                "tags.?[#this == 'internal,5%2C'].empty",
                "--spring.cloud.consul.port=" + Ports.next(), DISCOVERY + "fail-fast=false")) {
      desk.awaitStarted();
      ledger.awaitStarted().awaitLine("Service ledger is announced as UP");
      gateway.awaitStarted();

      gateway.awaitThat(() ->
          assertThat(gateway.get("/desk/property/server.port"))
              .isEqualTo(Integer.toString(desk.ports().http())));
      try (ApplicationProcess later = movers.start(mover, "later")) {
        later.awaitStarted();
        gateway.awaitThat(
            () -> assertThat(gateway.get("/later/property/server.port")).containsOnlyDigits());
      }
      URI hidden = URI.create(gateway.url("/ledger/property/server.port"));
      assertThat(gateway.send(HttpRequest.newBuilder(hidden)).statusCode()).isEqualTo(404);
    }
  }

  private static ApplicationProcess startGateway(String include, String... more) {
    String locator = "--spring.cloud.gateway.server.webflux.discovery.locator.";
    Pom pom =
        Pom.of(Pom.STARTER, Pom.cloud("gateway-server-webflux"), Pom.cloud("consul-discovery"));
    Stream<String> routes =
        Stream.of(locator + "enabled=true", locator + "include-expression=" + include);
    return movers.start(
        Application.compile("empty.Empty", pom),
        "gateway",
        Stream.concat(routes, Stream.of(more)).toArray(String[]::new));
  }

  @Test
  void aCallerThatAsksForATagCallsNoMemberThatConsulListsWithAnother() {
    try (ApplicationProcess blue = movers.start(mover, "stock", DISCOVERY + "tags=blue");
        ApplicationProcess green = movers.start(mover, "stock", DISCOVERY + "tags=green");
        ApplicationProcess shop =
            movers.start(mover, "shop", DISCOVERY + "default-query-tag=blue")) {
      desk.awaitStarted();
      desk.awaitThat(() -> assertThat(desk.get("/instances/stock")).hasLineCount(2));
      shop.awaitStarted().awaitLine("joined from " + Ports.HOST + ":" + green.ports().gossip());

      awaitCalls(shop, "stock", blue);
      assertThat(shop.get("/instances/stock"))
          .hasLineCount(1)
          .contains("registered-in=consul"); // a member
    }
  }

  @Test
  void aGatewayMakesRoutesForTheMembersThatHaveATagInConsul() {
    try (ApplicationProcess menu = movers.start(mover, "menu", DISCOVERY + "tags=edge");
        ApplicationProcess gateway =
            startGateway(
                "!tags.?[#this == 'edge'].empty && metadata['registered-in'] == 'consul'")) {
      desk.awaitStarted();
      gateway.awaitStarted();

      gateway.awaitThat(() ->
          assertThat(gateway.get("/menu/property/server.port"))
              .isEqualTo(Integer.toString(menu.ports().http())));
      URI hidden = URI.create(gateway.url("/desk/property/server.port"));
      assertThat(gateway.send(HttpRequest.newBuilder(hidden)).statusCode()).isEqualTo(404);
    }
  }

  @Test
  void aConfigServerThatOnlyConsulListsIsFoundInBootstrapMode() {
    Pom pom = Movers.pom(Pom.cloud("consul-discovery"));
    Application configServer =
        Application.compile("configserver.ConfigServer", pom.with(Movers.CONFIG_SERVER));
    try (ApplicationProcess server =
        movers.startConfigServer(
            configServer,
            "config",
            "--gossip.enabled=false",
            DISCOVERY + "metadata.configPath=/settings")) {
      Application client =
          Application.compile("mover.Mover", pom.with(Pom.cloud("config"), Pom.cloud("bootstrap")));
      server.awaitThat(
          () -> assertThat(agent.get("/v1/health/service/config?passing")).contains("config"));

      try (ApplicationProcess shop = movers.startConfigClient(client, "config")) {
        assertThat(shop.awaitStarted().get("/property/colour")).isEqualTo("config");
      }
    }
  }

  @Test
  void anApplicationWithoutAWebServerStarts() {
    try (ApplicationProcess worker =
        movers.start(mover, "worker", "--spring.main.web-application-type=none")) {
      worker.awaitLine("Service worker is announced as UP");
      assertThat(worker.output()).doesNotContain("Exception");
    }
  }

  private static void awaitOnly(ApplicationProcess instance) {
    desk.awaitThat(() -> assertThat(desk.get("/instances/books-svc")).hasLineCount(1));
    // The load balancer's list follows later, and till then each second call meets this instance.
    desk.awaitThat(() -> awaitCalls(desk, "books-svc", instance));
  }

  private static void put(String path) {
    URI uri = URI.create(agent.url("/v1/agent/service/" + path));
    HttpRequest.Builder request =
        HttpRequest.newBuilder(uri).PUT(HttpRequest.BodyPublishers.noBody());
    assertThat(agent.send(request).statusCode()).isEqualTo(200);
  }
}
