package io.gossip.applications;

import static io.gossip.applications.Pom.STARTER;
import static io.gossip.applications.Pom.boot;
import static io.gossip.applications.Pom.cloud;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Applications on the class paths that users have. Each joins the partner and calls it, is called
 * by it if it has a server, logs no warning, and ends in good order.
 */
@Tag("slow")
@Tag("gate")
@Execution(ExecutionMode.CONCURRENT)
class ClassPathsTest {

  private static final Pom ALONE = Pom.of(STARTER);
  private static final Pom MVC = ALONE.with(boot("webmvc"), boot("restclient"));

  /** Processes that start side by side take each other's time, which is no reason for a warning. */
  private static final String[] PATIENT = {
    "-Dgossip.swim.pause-warning=1m",
    "-Dgossip.swim.probe-interval=30s",
    "-Dgossip.swim.probe-timeout=10s",
    "-Dgossip.join.timeout=1m",
    "-Dgossip.shutdown.leave-timeout=20s"
  };

  private static ApplicationProcess partner;

  @BeforeAll
  static void startPartner() {
    partner = Application.compile("partner.Partner", MVC).withJvmOptions(PATIENT).start("partner");
    partner.awaitThat(() -> assertThat(partner.get("/call/partner")).isEqualTo("partner"));
  }

  @AfterAll
  static void stopPartner() {
    partner.close();
  }

  @Test
  void starterAlone() {
    ClassPath classPath = ALONE.classPath();
    assertThat(classPath.entries()).filteredOn(Build::created).hasSize(3);
    assertThat(classPath.has("spring-boot-" + Build.SPRING_BOOT)).isTrue();
    assertThat(classPath.has("spring-web-")).isFalse();

    usesFeatures("worker.Worker", ALONE, "alone");
  }

  /** Of two paths to a library Maven follows only one, with the exclusions of that path. */
  @ParameterizedTest
  @ValueSource(strings = {"loadbalancer", "netflix-eureka-client", "consul-discovery", "openfeign"})
  void anApplicationKeepsEachOfItsLibrariesIfTheStarterComesFirstInItsPom(String project) {
    assertThat(ALONE.with(cloud(project)).classPath().entries())
        .containsAll(Pom.of(cloud(project)).classPath().entries());
  }

  @Test
  void theStarterBringsAllThatSpringCloudsLoadBalancerNeedsButBouncyCastle() {
    assertThat(Pom.of(cloud("loadbalancer")).classPath().entries())
        .filteredOn(jar -> !ALONE.classPath().entries().contains(jar))
        .extracting(jar -> jar.getFileName().toString().replaceAll("-\\d.*", ""))
        .containsExactlyInAnyOrder(
            "spring-cloud-starter-loadbalancer", "spring-cloud-starter", "bcprov-jdk18on");
  }

  @Test
  void springMvc() {
    serves("partner.Partner", MVC, "mvc");
  }

  @Test
  void webFlux() {
    serves("reactive.Reactive", ALONE.with(boot("webflux"), boot("webclient")), "webflux");
  }

  @Test
  void webFluxWithBlockHound() {
    Pom pom =
        ALONE.with(
            boot("webflux"),
            boot("webclient"),
            "io.projectreactor.tools:blockhound:1.0.19.RELEASE");
    Application watched =
        Application.compile("watched.Watched", pom)
            .withJvmOptions("-XX:+AllowRedefinitionToAddDeleteMethods");
    // Otherwise Spring Cloud reads jars at the first call, also without the starter.
    String eager = "--spring.cloud.loadbalancer.eager-load.clients=partner";
    try (ApplicationProcess process = join(watched, "watched", eager)) {
      process.awaitThat(() -> assertThat(partner.get("/call/watched")).isEqualTo("watched"));
      process.awaitThat(() -> assertThat(process.get("/call/partner")).isEqualTo("partner"));
      process.stop();
      assertThat(process.output()).doesNotContain("at io.gossip.");
    }
  }

  @Test
  void gatewayWithWebFlux() {
    routes("webflux");
  }

  @Test
  void aRouteOfThatGatewayFollowsAKeyOfTheRefresh() {
    String route = "--spring.cloud.gateway.server.webflux.routes[0].";
    Application empty =
        Application.compile("empty.Empty", ALONE.with(cloud("gateway-server-webflux")));
    try (ApplicationProcess gateway =
        empty.start(
            "set-routes",
            route + "uri=" + partner.url(""),
            route + "predicates[0]=Path=${shop.path:/old}",
            route + "filters[0]=SetPath=/call/partner",
            "--gossip.settings.keys=shop.*",
            "--gossip.settings.file=none",
            "--gossip.settings.refresh-keys=shop.path",
            "--management.endpoints.web.exposure.include=*",
            "--management.endpoint.gossipsettings.access=unrestricted")) {
      set(gateway.awaitStarted(), "shop.path", "/new");
      assertThat(gateway.get("/actuator/gossipsettings/shop.path?value=/new&timeout=30s"))
          .contains("\"refreshed\":1");
      await()
          .ignoreExceptions()
          .untilAsserted(() -> assertThat(gateway.get("/new")).isEqualTo("partner"));
    }
  }

  @Test
  void gatewayWithSpringMvc() {
    routes("webmvc");
  }

  @Test
  void feign() {
    runs("feignclient.FeignCaller", ALONE.with(cloud("openfeign"), boot("restclient")), "feign");
  }

  @Test
  void grpcOnly() {
    String starter = boot("grpc-server");
    String loopback = "--spring.grpc.server.address=" + Ports.HOST;
    Application echo = Application.compile("grpcserver.Echo", ALONE.with(starter));
    try (ApplicationProcess server = join(echo, "echo", loopback, "--spring.grpc.server.port=0")) {
      server.awaitThat(() -> assertThat(partner.get("/instances/echo")).startsWith(Ports.HOST));
      try (ApplicationProcess client =
          join(echo, "echo-client", loopback, "--spring.grpc.server.port=0", "--call=echo")) {
        client.awaitLine("answer: hello");
        stops(client);
      }
      stops(server);
    }
  }

  @Test
  void springBatch() {
    assertThat(runs("batch.NightlyJob", ALONE.with(boot("batch")), "batch")).contains("COMPLETED");
  }

  @Test
  void kotlin() throws IOException {
    Pom pom =
        ALONE.with(
            boot("restclient"),
            "org.jetbrains.kotlin:kotlin-reflect",
            "tools.jackson.module:jackson-module-kotlin");
    Application orders = KotlinCompiler.compile("orders.OrdersKt", pom);
    try (ApplicationProcess process = join(orders, "kotlin", "--spring.main.keep-alive=true")) {
      process.awaitLine("answer: partner");
      process.awaitLine("ordered: apple");
      process.awaitLine("joined: partner-");
      stops(process);
    }
  }

  @Test
  void springSecurity() {
    serves(
        "secured.Secured",
        MVC.with(boot("security")),
        "secured",
        "--spring.security.user.password=secret");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"--encrypt.key=own", "--encrypt.key=own --encrypt.salt=pepper", "--encrypt=true"})
  void anApplicationKeepsItsOwnEncryptorAndProperties(String arguments) {
    Application existing = Application.compile("existing.Existing", ALONE);
    try (ApplicationProcess process = join(existing, "existing", arguments.split(" "))) {
      assertThat(process.awaitLine("encrypted: ")).endsWith("apple");
    }
  }

  @Test
  void oneThatHasAnEncryptedValueKeepsSpringCloudsEncryptor() {
    Application existing = Application.compile("existing.Existing", ALONE);
    String pin = "--pin={cipher}51dc5b1dd0517135b9e87d5898ba42ec31167a208c39ea9b85898c70a9892f03";
    try (ApplicationProcess process = join(existing, "existing", "--encrypt.key=own", pin)) {
      assertThat(process.awaitLine("pin: ")).endsWith("4711");
      assertThat(process.awaitLine("encrypted: ")).containsPattern("[0-9a-f]{64}");
    }
  }

  @Test
  void aValueThatCannotBeDecryptedStopsTheStart() {
    Application existing = Application.compile("existing.Existing", ALONE);
    try (ApplicationProcess process =
        join(
            existing,
            "existing",
            "--encrypt.key=own",
            "--encrypt.salt=pepper",
            "--pin={cipher}00")) {
      assertThat(process.awaitExit()).isEqualTo(1);
      assertThat(process.output()).contains("Non-hex character");
    }
  }

  @Test
  void aDataSourceNeedNotListItsTargetsForActuator() {
    Application tenants = Application.compile("tenants.Tenants", MVC.with(boot("jdbc")));
    try (ApplicationProcess process =
        join(tenants, "tenants", "--management.endpoint.health.show-details=always")) {
      assertThat(process.awaitStarted().get("/actuator/health/db"))
          .contains("UNKNOWN", "does not list its targets");
    }
  }

  @Test
  void aLazyDataSourceNeedNotBeReachableForActuator() {
    Application reports = Application.compile("reports.Reports", MVC.with(boot("jdbc")));
    try (ApplicationProcess process =
        join(reports, "reports", "--management.endpoint.health.show-details=always")) {
      assertThat(process.awaitStarted().get("/actuator/health/db"))
          .contains("UNKNOWN", "'archive' could not be created");
      assertThat(process.output())
          .containsOnlyOnce("Connecting to the archive")
          .contains("the archive is away");
    }
  }

  @Test
  void withoutActuator() {
    Pom pom = MVC.without(boot("actuator"));
    assertThat(pom.classPath().has("spring-boot-health-")).isFalse();
    serves("partner.Partner", pom, "no-actuator");
  }

  @Test
  void withoutTheLoadBalancer() {
    Pom pom = ALONE.without("org.springframework.cloud:spring-cloud-loadbalancer");
    assertThat(pom.classPath().has("reactor-core-")).isFalse();
    usesFeatures("worker.Worker", pom, "no-load-balancer");
  }

  @Test
  void withoutSpringCloudAndActuator() {
    usesFeatures(
        "plain.Plain", ALONE.without("org.springframework.cloud:*", boot("actuator")), "bare");
  }

  @Test
  void withoutJackson() {
    Pom pom = MVC.without(boot("jackson"), "tools.jackson.core:*", "com.fasterxml.jackson.core:*");
    assertThat(pom.classPath().has("jackson-")).isFalse();
    serves("partner.Partner", pom, "no-jackson");
  }

  @Test
  void runtimeWithFewModules() {
    Application small =
        Application.compile("small.Small", ALONE.with("org.springframework:spring-web"))
            .withJvmOptions("--limit-modules=java.desktop,java.logging");
    String closed =
        "--spring.cloud.discovery.client.simple.instances.closed[0].uri=http://%s:%d"
            .formatted(Ports.HOST, Ports.next());
    try (ApplicationProcess process = join(small, "small", closed)) {
      assertThat(process.awaitExit()).as(process.output()).isZero();
      assertThat(process.output())
          .contains("answer: partner", "failure: java.net.ConnectException");
      assertThat(process.warnings()).allMatch(line -> line.contains("closed"));
    }
  }

  @Test
  void lazyBeansAndVirtualThreads() {
    serves(
        "partner.Partner",
        MVC,
        "lazy",
        "--spring.main.lazy-initialization=true",
        "--spring.threads.virtual.enabled=true");
  }

  @Test
  void aPausedApplicationIsNotCalledUntilItResumes() {
    try (ApplicationProcess process =
        join(
            Application.compile("partner.Partner", MVC),
            "pausing",
            "--management.endpoints.web.exposure.include=*",
            "--management.endpoints.access.default=unrestricted")) {
      process.awaitThat(() -> assertThat(partner.get("/instances/pausing")).isNotEmpty());
      process.post("/actuator/pause");
      process.awaitThat(() -> assertThat(partner.get("/instances/pausing")).isEmpty());
      process.post("/actuator/resume");
      process.awaitThat(() -> assertThat(partner.get("/instances/pausing")).isNotEmpty());
    }
  }

  @Test
  void workerWithAPropertySourceThatDoesNotListItsNames() {
    runs("vault.WorkerWithVault", ALONE, "vault");
  }

  @Test
  void onlyAnApplicationThatUsesTheLoadBalancersCacheIsToldOfCaffeine() {
    try (ApplicationProcess process =
        join(Application.compile("caching.Caching", MVC), "caching")) {
      process.awaitThat(() -> assertThat(process.get("/call/partner")).isEqualTo("partner"));
      process.stop();
      assertThat(process.warnings()).singleElement().asString().contains("Caffeine");
    }
  }

  /** Checks an application that answers as the partner does. */
  private static void serves(String mainClass, Pom pom, String name, String... arguments) {
    try (ApplicationProcess process = join(Application.compile(mainClass, pom), name, arguments)) {
      process.awaitThat(() -> assertThat(partner.get("/instances/" + name)).isNotEmpty());

      assertThat(partner.get("/call/" + name)).isEqualTo(name);
      assertThat(process.get("/instances/partner"))
          .isEqualTo(Ports.HOST + ":" + partner.ports().http());
      assertThat(process.get("/call/partner")).isEqualTo("partner");
      stops(process);
    }
  }

  /** Checks a gateway that passes all requests on to the partner. */
  private static void routes(String server) {
    String name = "gateway-" + server;
    String route = "--spring.cloud.gateway.server." + server + ".routes[0].";
    Application gateway =
        Application.compile("empty.Empty", ALONE.with(cloud("gateway-server-" + server)));
    try (ApplicationProcess process =
        join(
            gateway,
            name,
            route + "id=partner",
            route + "uri=lb://partner",
            route + "predicates[0]=Path=/**")) {
      process.awaitThat(() -> assertThat(partner.get("/instances/" + name)).isNotEmpty());

      assertThat(partner.get("/call/" + name)).isEqualTo("partner");
      stops(process);
    }
  }

  /** Checks an application that calls the partner and ends by itself, and returns its output. */
  private static String runs(String mainClass, Pom pom, String name, String... arguments) {
    try (ApplicationProcess process = join(Application.compile(mainClass, pom), name, arguments)) {
      assertThat(process.awaitExit()).as(process.output()).isZero();
      assertThat(process.output()).contains("answer: partner");
      hasLeftQuietly(process);
      return process.output();
    }
  }

  /** Checks an application that runs, and has {@code common.Features} as well. */
  private static void usesFeatures(String mainClass, Pom pom, String name) {
    assertThat(
            runs(
                mainClass,
                pom,
                name,
                "--gossip.settings.keys=limit." + name,
                "--gossip.settings.file=none",
                "--gossip.cache.names=prices"))
        .contains("setting: 5", "cached: null");
  }

  private static ApplicationProcess join(Application application, String name, String... more) {
    Stream<String> joining = Stream.of(partner.asSeed(), "--gossip.join.startup-timeout=1m");
    return application
        .withJvmOptions(PATIENT)
        .start(name, Stream.concat(joining, Stream.of(more)).toArray(String[]::new));
  }

  private static String set(ApplicationProcess process, String key, String value) {
    return process
        .send(
            HttpRequest.newBuilder(URI.create(process.url("/actuator/gossipsettings")))
                .header("Content-Type", "application/json")
                .POST(
                    HttpRequest.BodyPublishers.ofString(
                        "{\"key\":\"" + key + "\",\"value\":\"" + value + "\"}")))
        .body();
  }

  private static void stops(ApplicationProcess process) {
    process.stop();
    hasLeftQuietly(process);
  }

  private static void hasLeftQuietly(ApplicationProcess process) {
    assertThat(process.warnings())
        .as("warnings of %s", process)
        .filteredOn(line -> !line.contains("HV000271")) // about annotations in the gateway's code
        .isEmpty();
    assertThat(process.output()).doesNotContain("NoClassDefFoundError", "Exception in thread");
    partner.awaitThat(
        () -> assertThat(partner.output()).containsPattern(": " + process.name() + "-\\w{8} left"));
  }
}
