package io.gossip.applications;

import static io.gossip.applications.Pom.STARTER;
import static io.gossip.applications.Pom.boot;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Checks the jars against the oldest Spring Boot and Spring Cloud of each row in the manual. */
@Tag("slow")
@Tag("gate")
class SpringVersionsTest {

  private static final Pattern ROW =
      Pattern.compile("(?m)^\\| (\\d+\\.\\d+\\.\\d+)[^|]*\\| (\\d{4}\\.\\d+\\.\\d+)");

  private static final Pom WEB =
      Pom.of(STARTER, boot("webmvc"), boot("restclient"), boot("webclient"));

  record Spring(String boot, String cloud) {}

  static List<Spring> oldestOfEachRow() {
    return ROW.matcher(ManualPage.read("docs/guide/GETTING-STARTED.md").text())
        .results()
        .map(row -> new Spring(row.group(1), row.group(2)))
        .toList();
  }

  @ParameterizedTest
  @MethodSource("oldestOfEachRow")
  void allThatTheJarsUseExistsAndIsAccessible(Spring spring) throws IOException {
    ClassPath classPath =
        ClassPath.withOptionalLibraries(
            // The classes of the gateway need validation, and Feign's retrying client spring-retry.
            Pom.of(
                    module("gossip-spring-boot-starter-test"),
                    boot("validation"),
                    "org.springframework.retry:spring-retry")
                .withSpring(spring.boot(), spring.cloud())
                .xml(),
            Stream.of(
                    "gossip-core",
                    "gossip-spring-boot-autoconfigure",
                    "gossip-spring-boot-starter-test")
                .map(SpringVersionsTest::module)
                .toList());
    List<Path> ours = classPath.entries().stream().filter(Build::created).toList();

    assertThat(ours).hasSize(4);
    assertThat(classPath.has("spring-boot-http-client-" + spring.boot())).isTrue();
    assertThat(Linker.failures(ours, classPath)).isEmpty();
  }

  /** The other one has the latest Spring Boot, for which the starter brings its Spring Cloud. */
  @ParameterizedTest
  @MethodSource("oldestOfEachRow")
  void applicationCallsAndIsCalledByOneWithoutSpringCloudsBom(Spring spring) {
    Application withBom =
        Application.compile("clients.Clients", WEB.withSpring(spring.boot(), spring.cloud()));
    Application withoutBom =
        Application.compile("clients.Clients", WEB.withSpringBootAlone(Build.SPRING_BOOT));
    Ports stockPorts = Ports.free();
    String fixed =
        "--spring.http.serviceclient.fixed.base-url=http://%s:%d"
            .formatted(Ports.HOST, stockPorts.http());
    // Spring Cloud itself handles such a group, and needs the version of the manual for that.
    String balanced = "--spring.http.serviceclient.balanced.base-url=lb://stock";
    try (ApplicationProcess stock =
            withBom.start("stock", stockPorts, fixed, balanced).awaitStarted();
        ApplicationProcess shop = withoutBom.start("shop", stock.asSeed(), fixed)) {
      for (ApplicationProcess caller : List.of(shop, stock)) {
        caller.awaitThat(
            () -> assertThat(caller.get("/call")).isEqualTo("stock stock stock stock stock"));
      }
      assertThat(stock.get("/call-balanced")).isEqualTo("stock");

      shop.post("/greet");

      stock.awaitLine("greeted by shop");
    }
  }

  @ParameterizedTest
  @MethodSource("oldestOfEachRow")
  void nettyIsNoOlderThanTheBuildDemands(Spring spring) {
    Matcher demanded =
        Pattern.compile("Netty must be 4\\.2\\.(\\d+) or newer")
            .matcher(ManualPage.read("docs/contributing/SECURITY-TESTS.md").text());
    assertThat(demanded.find()).isTrue();

    assertThat(WEB.withSpring(spring.boot(), spring.cloud()).classPath().entries())
        .map(jar -> jar.getFileName().toString())
        .filteredOn(jar -> jar.startsWith("netty-"))
        .map(jar -> Integer.parseInt(jar.replaceAll(".*-4\\.2\\.(\\d+)\\..*", "$1")))
        .isNotEmpty()
        .allMatch(patch -> patch >= Integer.parseInt(demanded.group(1)));
  }

  private static String module(String artifact) {
    return "io.gossip:" + artifact + ":" + Build.VERSION;
  }
}
