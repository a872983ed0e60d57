package io.gossip.applications;

import static io.gossip.applications.Movers.awaitCalls;
import static io.gossip.applications.Movers.awaitNoInstance;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The steps of MIGRATING.md with Eureka's own server, and with Spring Cloud's Config Server. */
@Tag("slow")
@Order(1) // it takes longest, so the others run beside it
class EurekaTest {

  private static final String CLIENT = Pom.cloud("netflix-eureka-client");
  private static final String WITHOUT_EUREKA = "--eureka.client.enabled=false";
  private static final String MEMBER = "registered-in=eureka"; // not in Eureka's own entry
  private static final String PASSWORD = "for-this-test";

  private static final Ports SERVER = Ports.free();
  private static final Movers movers =
      new Movers(
          "--eureka.client.service-url.defaultZone=http://%s:%d/eureka/"
              .formatted(Ports.HOST, SERVER.http()),
          "--eureka.instance.hostname=" + Ports.HOST,
          "--eureka.instance.lease-renewal-interval-in-seconds=1",
          "--eureka.client.registry-fetch-interval-seconds=1");

  private static Application mover;
  private static ApplicationProcess eureka;
  private static Path keys;

  /** Has taken step 1, with the first example of the page and the seed of this test. */
  private static ApplicationProcess desk;

  @BeforeAll
  static void start(@TempDir Path folder) throws IOException {
    eureka =
        movers.start(
            Application.compile(
                "eurekaserver.EurekaServer", Pom.of(Pom.cloud("netflix-eureka-server"))),
            "eureka",
            SERVER,
            "--eureka.client.register-with-eureka=false",
            "--eureka.client.fetch-registry=false",
            "--eureka.server.use-read-only-response-cache=false");
    keys = keysForLocalhost(folder);
    mover = Application.compile("mover.Mover", Movers.pom(CLIENT));
    Application trusting =
        mover.withJvmOptions(
            "-Djavax.net.ssl.trustStore=" + keys, "-Djavax.net.ssl.trustStorePassword=" + PASSWORD);
    Application configServer =
        Application.compile("configserver.ConfigServer", Movers.pom(CLIENT, Movers.CONFIG_SERVER));
    eureka.awaitStarted();
    Path example = folder.resolve("example.yml");
    Files.writeString(example, ManualPage.read("docs/how-to/MIGRATING.md").firstExample("yaml"));
    desk =
        movers.start(
            trusting,
            "desk",
            movers.seed,
            "--GOSSIP_KEY=", // as the other members, which all stay on loopback
            "--spring.config.additional-location=" + example.toUri());
    movers.startConfigServer(configServer, "config-in-eureka", "--gossip.enabled=false");
    movers.startConfigServer(configServer, "config-in-cluster", WITHOUT_EUREKA);
    desk.awaitStarted();
    for (String server : List.of("config-in-eureka", "config-in-cluster")) {
      desk.awaitThat(() -> assertThat(desk.get("/instances/" + server)).isNotEmpty());
    }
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
  void hostNameAndMetadataAreKeptInStepOneAndTheWarningLeadsThroughStepTwo() {
    List<String> settings =
        List.of(
            "--server.ssl.key-store=" + keys,
            "--server.ssl.key-store-password=" + PASSWORD,
            "--eureka.instance.hostname=localhost",
            "--eureka.instance.secure-port-enabled=true",
            "--eureka.instance.metadata-map.zone=north",
            "--eureka.instance.metadata-map.track=canary");
    String warning;
    try (ApplicationProcess vault = movers.start(mover, "vault", settings.toArray(String[]::new))) {
      warning = vault.awaitLine(Movers.WARNING);
      assertCalledAsWithEureka(vault, MEMBER);
      vault.stop();
    }

    List<String> stepTwo = new ArrayList<>(settings);
    stepTwo.add(WITHOUT_EUREKA);
    Pattern.compile("gossip\\.[^, ]+")
        .matcher(warning.substring(warning.indexOf(Movers.WARNING)))
        .results()
        .forEach(each -> stepTwo.add("--" + each.group().replace("track", "track=canary")));
    try (ApplicationProcess vault = movers.start(mover, "vault", stepTwo.toArray(String[]::new))) {
      assertCalledAsWithEureka(vault.awaitStarted(), "weight=1");
    }
  }

  private static void assertCalledAsWithEureka(ApplicationProcess vault, String onlyOfMember) {
    desk.awaitThat(() -> assertThat(desk.get("/instances/vault")).contains(onlyOfMember));
    assertThat(desk.get("/instances/vault"))
        .startsWith("https://localhost:" + vault.ports().http())
        .contains("track=canary", "zone=north")
        .hasLineCount(1);
    awaitCalls(desk, "vault", vault);
  }

  @Test
  void aMemberCanBeCastToEurekasClassEvenBeforeEurekaListsIt() {
    Application casting = Application.compile("eurekacaller.EurekaCaller", Movers.pom(CLIENT));
    try (ApplicationProcess early =
            movers
                .start(casting, "early", "--eureka.client.registry-fetch-interval-seconds=3600")
                .awaitStarted();
        ApplicationProcess late = movers.start(casting, "late");
        ApplicationProcess maps =
            movers.start(
                mover,
                "maps",
                "--eureka.instance.instance-id=maps-1",
                "--eureka.instance.health-check-url-path=/well")) {
      String entry = "member MAPS maps-1 " + maps.ports().http() + " UP ";
      late.awaitStarted();

      awaitEntries(early, "maps", entry + maps.url("/actuator/health"));
      awaitEntries(late, "maps", entry + maps.url("/well"));
    }
  }

  @Test
  void aGatewayThatReadsItsRoutesInABeanCreatesNoBeanInAThreadOfTheStarter() {
    Pom pom = Pom.of(Pom.STARTER, CLIENT, Pom.cloud("gateway-server-webflux"));
    try (ApplicationProcess gateway =
        movers.start(
            Application.compile("gatewaydocs.GatewayDocs", pom),
            "docs",
            // A fetch during the start creates beans in Eureka's thread, on which Spring may hang.
            "--eureka.client.registry-fetch-interval-seconds=3600",
            "--spring.cloud.gateway.server.webflux.discovery.locator.enabled=true")) {
      assertThat(gateway.awaitLine("Documented: ")).containsIgnoringCase("_desk");
      assertThat(gateway.awaitStarted().output()).doesNotContain("in thread \"gossip-");
    }
  }

  @Test
  void anApplicationStillFindsTheLoadBalancersInterceptorAmongAllOthers() {
    Application injecting = Application.compile("eurekacaller.EurekaCaller", Movers.pom(CLIENT));
    try (ApplicationProcess caller = movers.start(injecting, "injecting").awaitStarted()) {
      assertThat(caller.get("/interceptors")).contains("LoadBalancerInterceptor");
    }
  }

  private static void awaitEntries(ApplicationProcess caller, String service, String entry) {
    caller.awaitThat(
        () -> assertThat(caller.get("/entries/" + service).lines()).containsExactly(entry, entry));
    assertThat(caller.get("/json/" + service))
        .contains("\"instanceInfo\":{", "\"registered-in\":\"eureka\"")
        .doesNotContainIgnoringCase("callback");
  }

  @Test
  void whatEurekaKeepsCallsAwayFromGetsNone() {
    try (ApplicationProcess books =
            movers.start(
                mover,
                "books",
                "--eureka.client.healthcheck.enabled=true",
                "--eureka.instance.instance-id=books-1");
        ApplicationProcess laptop =
            movers.start(mover, "books", "--eureka.client.register-with-eureka=false")) {
      laptop.awaitStarted().awaitLine("because eureka.client.register-with-eureka is false");
      assertThat(books.awaitStarted().awaitLine(Movers.WARNING))
          .endsWith("gossip.status.health-group");
      awaitCalls(laptop, "books", books);
      awaitCalls(desk, "books", books);

      books.get("/health/DOWN");
      awaitNoInstance(desk, "books");
      books.get("/health/UP");
      awaitCalls(desk, "books", books);

      for (String status : List.of("OUT_OF_SERVICE", "DOWN")) {
        setAtServer("BOOKS/books-1", status);
        awaitNoInstance(desk, "books");
        setAtServer("BOOKS/books-1", "UP");
        awaitCalls(desk, "books", books);
      }

      books.get("/refresh");
      // A new client that registers earlier is removed by the old one, which has the same id.
      assertThat(books.output().split("Shutting down DiscoveryClient", 2)[1])
          .containsSubsequence("deregister", "Discovery Client initialized");
      books.get("/readiness/REFUSING_TRAFFIC");
      awaitNoInstance(desk, "books");
      books.get("/readiness/ACCEPTING_TRAFFIC");
      awaitCalls(desk, "books", books);
      books.get("/leave-eureka");
      books.awaitLine("Unless a new one starts"); // as it would after a refresh of this bean
      assertThat(desk.get("/instances/books")).isNotEmpty();
      awaitNoInstance(desk, "books");
      assertThat(books.warnings()).noneMatch(line -> line.contains("Could not"));
    }
  }

  @Test
  void aSettingLeavesEurekasClientAndItsRegistrationAlone() {
    try (ApplicationProcess flags =
        movers.start(
            mover,
            "flags",
            "--gossip.settings.keys=shop.*",
            "--gossip.settings.file=none",
            "--management.endpoints.web.exposure.include=gossipsettings",
            "--management.endpoint.gossipsettings.access=unrestricted")) {
      awaitCalls(desk, "flags", flags.awaitStarted());

      HttpResponse<String> answer =
          flags.send(
              HttpRequest.newBuilder(URI.create(flags.url("/actuator/gossipsettings")))
                  .header("Content-Type", "application/json")
                  .POST(
                      HttpRequest.BodyPublishers.ofString(
                          "{\"key\": \"shop.sale\", \"value\": \"on\"}")));

      assertThat(answer.body()).contains("\"complete\":true");
      assertThat(flags.output())
          .doesNotContain(
              "The refresh has ended",
              "Unregistering application",
              "Shutting down DiscoveryClient");
    }
  }

  @Test
  void aNameAndASwitchThatCodeHasSetCountToo() {
    try (ApplicationProcess renamed =
            movers.start(
                mover, "globe", "--in-code=eurekaInstanceConfigBean virtualHostName globe-dev");
        ApplicationProcess hidden =
            movers.start(
                mover, "globe", "--in-code=eurekaClientConfigBean registerWithEureka false")) {
      renamed.awaitStarted().awaitLine("Service globe-dev is announced as UP");
      hidden.awaitStarted().awaitLine("its code has switched off the registration in eureka");

      awaitCalls(desk, "globe-dev", renamed);
      assertThat(desk.get("/instances/globe")).isEmpty();
      assertThat(renamed.output().lines().filter(line -> line.startsWith("Registered with")))
          .containsExactly("Registered with EurekaInstanceConfigBean");
    }
  }

  @Test
  void anOperatorSetsAnInstanceUpThoughItsHealthCheckFails() {
    try (ApplicationProcess mail =
        movers.start(
            mover,
            "mail",
            "--eureka.client.healthcheck.enabled=true",
            "--eureka.client.initial-instance-info-replication-interval-seconds=1",
            "--eureka.client.instance-info-replication-interval-seconds=1",
            "--eureka.instance.instance-id=mail-1")) {
      awaitCalls(desk, "mail", mail.awaitStarted());
      mail.get("/health/DOWN");
      awaitNoInstance(desk, "mail");
      eureka.awaitThat(() -> assertThat(eureka.get("/eureka/apps/MAIL/mail-1")).contains("DOWN"));

      setAtServer("MAIL/mail-1", "UP");

      awaitCalls(desk, "mail", mail);
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void metadataThatAnOperatorOrTheApplicationChangesInEurekaReachCallers(boolean fetches) {
    String name = "canary-" + fetches;
    try (ApplicationProcess canary =
        movers.start(
            mover,
            name,
            "--eureka.client.fetch-registry=" + fetches,
            "--eureka.instance.instance-id=" + name,
            "--eureka.instance.metadata-map.track=old")) {
      awaitMember(name, "track=old");

      // In its first seconds, Eureka's client registers again, which replaces the server's entry.
      desk.awaitThat(() -> {
        put(name + "/" + name + "/metadata?track=operator&weight=5");
        assertThat(desk.get("/instances/" + name)).contains(MEMBER, "track=operator", "weight=5");
      });
      canary.get("/eureka-metadata/track/code");
      awaitMember(name, "track=code"); // the client has replaced the server's entry
      assertThat(desk.get("/instances/" + name)).doesNotContain("weight=");
      assertThat(canary.warnings()).noneMatch(line -> line.contains("Could not"));
    }
  }

  private static void awaitMember(String service, String... metadata) {
    desk.awaitThat(
        () -> assertThat(desk.get("/instances/" + service)).contains(MEMBER).contains(metadata));
  }

  @Test
  void anApplicationWhoseRunnerNeverReturnsIsCalledUnlessItAsksToWait() {
    try (ApplicationProcess waiting =
            movers
                .start(mover, "waiting", "--endless-runner=true", "--gossip.status.readiness=true")
                .awaitStarted();
        ApplicationProcess queue = movers.start(mover, "queue", "--endless-runner=true")) {
      assertThat(queue.awaitLine("is not ready after"))
          .contains("WARN", "gossip.status.readiness=false");
      awaitCalls(desk, "queue", queue);

      assertThat(waiting.output()).doesNotContain("is not ready after");
      assertThat(desk.get("/instances/waiting")).isEmpty();
    }
  }

  @Test
  void anOperatorReleasesAndDrainsAnInstanceAtTheServerThoughItFetchesNoRegistry() {
    try (ApplicationProcess green =
        movers.start(
            mover,
            "green",
            "--eureka.instance.instance-id=green-1",
            "--eureka.instance.initial-status=OUT_OF_SERVICE",
            "--eureka.client.fetch-registry=false")) {
      green.awaitLine("is announced as OUT_OF_SERVICE");

      setAtServer("GREEN/green-1", "UP");
      awaitCalls(desk, "green", green);
      setAtServer("GREEN/green-1", "OUT_OF_SERVICE");
      awaitNoInstance(desk, "green");
      assertThat(green.warnings()).noneMatch(line -> line.contains("Could not"));
    }
  }

  @Test
  void aStatusFromTheEndpointEndsWhenAnOperatorSetsAnotherAtTheServer() {
    try (ApplicationProcess blue =
        movers.start(mover, "blue", "--eureka.instance.instance-id=blue-1", Movers.LOG_OVERRIDES)) {
      awaitCalls(desk, "blue", blue.awaitStarted());
      put("BLUE/blue-1/metadata?is=registered");

      Movers.setAtEndpoint(blue, "OUT_OF_SERVICE");
      awaitNoInstance(desk, "blue");
      setAtServer("BLUE/blue-1", "UP");
      awaitCalls(desk, "blue", blue);

      Movers.setAtEndpoint(blue, "UP");
      setAtServer("BLUE/blue-1", "OUT_OF_SERVICE");
      awaitNoInstance(desk, "blue");
    }
  }

  @Test
  void anInstanceThatWasSetDownIsNeverUpAfterACrashThoughItFetchesNoRegistry() {
    String[] settings = {
      "--eureka.instance.instance-id=old-1", "--eureka.client.fetch-registry=false"
    };
    try (ApplicationProcess old = movers.start(mover, "old", settings)) {
      old.awaitLine("is announced as UP");
      setAtServer("OLD/old-1", "DOWN");
    }
    try (ApplicationProcess again = movers.start(mover, "old", settings)) {
      again.awaitLine("is announced as DOWN");
      assertThat(again.output()).doesNotContain("is announced as UP");
    }
  }

  @Test
  void aCopyThatIsHiddenFromEurekaByTheSwitchForDiscoveryOffersNoService() {
    try (ApplicationProcess copy =
        movers.start(mover, "hidden", "--spring.cloud.discovery.enabled=false")) {
      copy.awaitStarted();
      assertThat(copy.output())
          .contains("because spring.cloud.discovery.enabled is false")
          .doesNotContain("is announced as");
    }
  }

  @Test
  void aNameThatIsNoHostNameStaysInEurekaAndItsBeansFindServicesWhileTheyStart() {
    try (ApplicationProcess prices =
        movers.start(mover, "price_list", "--look-up-early=config-in-eureka")) {
      assertThat(prices.awaitLine("Found early")).contains("http://");
      awaitCalls(prices.awaitStarted(), "desk", desk);
      desk.awaitThat(
          () -> assertThat(desk.get("/instances/price_list")).startsWith(prices.url("")));
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"import", "bootstrap"})
  void theConfigServerIsFoundInEachStepAndLaterWithoutFurtherMembers(String mode) {
    boolean imports = mode.equals("import");
    Pom pom = Movers.pom(CLIENT, Pom.cloud("config"));
    Application client =
        Application.compile("mover.Mover", imports ? pom : pom.with(Pom.cloud("bootstrap")));
    String source =
        imports ? "--spring.config.import=configserver:" : "--spring.cloud.bootstrap.enabled=true";
    long temporaryBefore = temporaryMembers();

    try (ApplicationProcess ahead = movers.startConfigClient(client, "config-in-eureka", source);
        ApplicationProcess behind = movers.startConfigClient(client, "config-in-cluster", source);
        ApplicationProcess moved =
            movers.startConfigClient(client, "config-in-cluster", source, WITHOUT_EUREKA)) {
      assertThat(ahead.awaitStarted().get("/property/colour")).isEqualTo("config-in-eureka");
      assertThat(behind.awaitStarted().get("/property/colour")).isEqualTo("config-in-cluster");
      assertThat(moved.awaitStarted().get("/property/colour")).isEqualTo("config-in-cluster");

      for (ApplicationProcess each : List.of(ahead, behind, moved)) {
        awaitCalls(each, "desk", desk);
        each.get("/refresh");
        assertThat(each.get("/property/colour")).startsWith("config-in-");
        assertThat(each.output()).doesNotContain("Could not locate");
        assertThat(desk.get("/actuator/gossip"))
            .containsPattern("config-client-[^{}]*:" + each.ports().gossip());
      }
      assertThat(temporaryMembers() - temporaryBefore).isEqualTo(3);
    }
  }

  @Test
  void theConfigServerIsLookedForInTheClusterThatTheProfileNames(@TempDir Path files)
      throws IOException {
    Application client =
        Application.compile("mover.Mover", Movers.pom(CLIENT, Pom.cloud("config")));
    Files.writeString(
        files.resolve("application.properties"),
        "spring.config.import=configserver:\ngossip.cluster-name=dev");
    Files.writeString(files.resolve("application-prod.properties"), "gossip.cluster-name=default");

    try (ApplicationProcess shop =
        movers.startConfigClient(
            client,
            "config-in-cluster",
            "--spring.profiles.active=prod",
            "--spring.config.additional-location=" + files.toUri())) {
      assertThat(shop.awaitStarted().get("/property/colour")).isEqualTo("config-in-cluster");
    }
  }

  @Test
  void inBootstrapModeALaterFileThatNamesAnotherClusterStopsTheStart(@TempDir Path files)
      throws IOException {
    Application client =
        Application.compile(
            "mover.Mover", Movers.pom(CLIENT, Pom.cloud("config"), Pom.cloud("bootstrap")));
    Files.writeString(files.resolve("application-prod.properties"), "gossip.cluster-name=prod");

    try (ApplicationProcess shop =
        movers.startConfigClient(
            client,
            "config-in-cluster",
            "--spring.profiles.active=prod",
            "--spring.config.additional-location=" + files.toUri())) {
      assertThat(shop.awaitExit()).as(shop.output()).isEqualTo(1);
      assertThat(shop.output())
          .contains(
              "APPLICATION FAILED TO START",
              "gossip.cluster-name",
              "when the Config Server was looked for");
    }
  }

  @Test
  void aTestDoesNotSearchTheClusterOfItsApplicationForTheConfigServer() {
    Application test =
        Application.compile(
                "movertest.MoverTest", Movers.pom(Pom.cloud("config"), Pom.boot("test")))
            .withJvmOptions(
                "-Dgossip.seeds=" + Ports.HOST + ":" + movers.seed.gossip(),
                "-Dspring.config.import=optional:configserver:",
                "-Dspring.cloud.config.uri=http://" + Ports.HOST + ":" + Ports.next(),
                "-Dspring.cloud.config.discovery.enabled=true",
                "-Dspring.cloud.config.discovery.service-id=config-in-cluster");
    long temporaryBefore = temporaryMembers();

    try (ApplicationProcess process = test.start("tested")) {
      assertThat(process.awaitLine("The test has the colour")).endsWith("null");
      assertThat(temporaryMembers()).isEqualTo(temporaryBefore);
    }
  }

  private static long temporaryMembers() {
    return Pattern.compile("config-client-[0-9a-f-]{36}")
        .matcher(desk.get("/actuator/gossip"))
        .results()
        .map(each -> each.group())
        .distinct()
        .count();
  }

  private static void setAtServer(String instance, String status) {
    put(instance + "/status?value=" + status);
  }

  private static void put(String path) {
    URI uri = URI.create(eureka.url("/eureka/apps/" + path));
    HttpRequest.Builder request =
        HttpRequest.newBuilder(uri).PUT(HttpRequest.BodyPublishers.noBody());
    eureka.awaitThat(() -> assertThat(eureka.send(request).statusCode()).isEqualTo(200));
  }

  /** Returns a key store whose certificate has the name {@code localhost}, and no IP address. */
  private static Path keysForLocalhost(Path folder) {
    Path file = folder.resolve("keys.p12");
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "keytool").toString());
    command.addAll(List.of("-genkeypair", "-keyalg", "EC", "-dname", "CN=localhost"));
    command.addAll(List.of("-ext", "san=dns:localhost", "-storepass", PASSWORD));
    command.addAll(List.of("-keystore", file.toString()));
    try (ApplicationProcess keytool = ApplicationProcess.start("keytool", Ports.free(), command)) {
      assertThat(keytool.awaitExit()).as(keytool.output()).isZero();
    }
    return file;
  }
}
