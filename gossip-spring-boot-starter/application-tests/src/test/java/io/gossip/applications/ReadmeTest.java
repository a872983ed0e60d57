package io.gossip.applications;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.lab.Lab;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/** Compiles and runs the examples of the README and of the page for getting started. */
@Tag("slow")
@Tag("gate")
@Isolated("with default settings, a busy machine is a reason for a warning")
class ReadmeTest {

  private static final ManualPage README = ManualPage.read("README.md");
  private static final ManualPage GETTING_STARTED =
      ManualPage.read("docs/guide/GETTING-STARTED.md");
  private static final String POM = GETTING_STARTED.firstExample("xml");

  private static final String WEB_CLIENT =
      """
      <dependency>
        <groupId>org.springframework.boot</groupId>
        <artifactId>spring-boot-starter-webclient</artifactId>
      </dependency>
      """;

  @Test
  void applicationForGettingStartedCallsItsTwinByName() throws IOException {
    Application application = gettingStarted();
    try (ApplicationProcess stock = application.start("stock").awaitStarted();
        ApplicationProcess shop = application.start("shop", stock.asSeed())) {
      shop.awaitThat(() -> assertThat(shop.get("/order")).isEqualTo("42 in stock"));

      assertThat(stock.output()).contains("stays on this machine, because it has no key");
      assertThat(stock.warnings()).isEmpty();
      assertThat(shop.warnings()).isEmpty();
    }
  }

  @Test
  void minimalPairOfTheSamplesRunsWithThePomOfTheGuide() throws IOException {
    try (ApplicationProcess stock = sample("stock", "Stock").start("stock").awaitStarted();
        ApplicationProcess shop = sample("shop", "Shop").start("shop", stock.asSeed())) {
      shop.awaitThat(() -> assertThat(shop.get("/order")).isEqualTo("42 in stock"));
    }
  }

  @Test
  void examplesOfTheReadmeCallListenAndShowHealth() throws IOException {
    assertThat(POM).containsIgnoringWhitespaces(README.firstExample("xml"));
    Application readme = readme();
    try (ApplicationProcess stock =
            gettingStarted()
                .start(
                    "stock",
                    "--gossip.cluster-name=production",
                    "--gossip.node-id=stock-0",
                    "--gossip.encryption.keys=" + Lab.KEY)
                .awaitStarted();
        ApplicationProcess shop =
            readme.start(
                "shop",
                stock.asSeed(),
                "--GOSSIP_KEY=" + Lab.KEY,
                "--management.endpoint.health.show-details=always")) {
      shop.awaitThat(() -> assertThat(shop.get("/apples")).isEqualTo("[\"42\",\"42\",\"42\"]"));
      assertThat(shop.get("/stocks")).isEqualTo("[\"" + stock.url("") + "\"]");
      shop.awaitThat(() -> assertThat(shop.output().lines()).contains("stock-0 joined"));
      shop.awaitThat(() -> assertThat(shop.get("/actuator/health")).contains(README.jsonFields()));
      assertThat(shop.warnings()).isEmpty();

      stock.close();

      shop.awaitThat(() ->
          assertThat(shop.output().lines()).anyMatch(line -> line.startsWith("stock-0 failed: ")));
      assertThat(shop.get("/stocks")).isEqualTo("[]");
    }
  }

  @Test
  void eachClientOfTheManualCalls() throws IOException {
    ManualPage clients = ManualPage.read("docs/guide/CALL-SERVICES.md");
    List<String> cookies = ManualPage.read("docs/how-to/ROUTING.md").examples("java");
    List<String> members = new ArrayList<>(clients.examples("java"));
    members.add(cookies.get(0));
    String source =
        Files.readString(Build.MODULE.resolve("src/test/resources/call-services-application.txt"))
            .formatted(String.join("\n", members));
    Pom pom =
        Pom.of(
            Pom.STARTER,
            Pom.boot("webmvc"),
            Pom.boot("restclient"),
            Pom.boot("webclient"),
            Pom.cloud("openfeign"));
    Application gateway =
        Application.compileText(
            "calls.Edge",
            Files.readString(Build.MODULE.resolve("src/test/resources/call-services-gateway.txt"))
                .formatted(cookies.get(1)),
            Pom.of(Pom.STARTER, Pom.cloud("gateway-server-webflux")).classPath());
    Files.writeString(gateway.classes().resolve("application.yml"), clients.firstExample("yaml"));
    try (ApplicationProcess stock = gettingStarted().start("stock").awaitStarted();
        ApplicationProcess shop =
            Application.compileText("calls.Shop", source, pom.classPath())
                .start("shop", stock.asSeed());
        ApplicationProcess edge = gateway.start("edge", stock.asSeed())) {
      shop.awaitThat(() -> assertThat(shop.get("/all")).isEqualTo("42 42 42 42 42"));
      assertThat(shop.get("/plain?url=" + stock.url("/apples"))).isEqualTo("42");
      assertThat(shop.get("/builder-is-shared")).isEqualTo("false");

      edge.awaitThat(() -> assertThat(edge.get("/apples")).isEqualTo("42"));
      assertThat(cookiesOf(shop, "/all"))
          .anyMatch(each -> each.startsWith("sc-lb-instance-id-shop=shop-"));
      assertThat(cookiesOf(edge, "/apples"))
          .anyMatch(each -> each.startsWith("sc-lb-instance-id-stock=stock-"));
    }
  }

  @Test
  void ownListOfTheManualFindsTheInstances() throws IOException {
    String imports =
        """
        import org.springframework.cloud.loadbalancer.annotation.LoadBalancerClient;
        import org.springframework.cloud.loadbalancer.core.ServiceInstanceListSupplier;
        import org.springframework.context.ConfigurableApplicationContext;
        import org.springframework.context.annotation.Configuration;
        """;
    String source =
        GETTING_STARTED.firstExample("java").replaceFirst("import ", imports + "import ")
            + ManualPage.read("docs/reference/LOAD-BALANCING.md").firstExample("java");
    try (ApplicationProcess stock = gettingStarted().start("stock").awaitStarted();
        ApplicationProcess shop =
            Application.compileText("shop.Application", source, ClassPath.of(POM))
                .start("shop", stock.asSeed())) {
      shop.awaitThat(() -> assertThat(shop.get("/order")).contains("42 in stock"));
    }
  }

  private static List<String> cookiesOf(ApplicationProcess process, String path) {
    return process
        .send(HttpRequest.newBuilder(URI.create(process.url(path))))
        .headers()
        .allValues("Set-Cookie");
  }

  private static Application gettingStarted() throws IOException {
    return Application.compileText(
        "shop.Application", GETTING_STARTED.firstExample("java"), ClassPath.of(POM));
  }

  private static Application sample(String service, String mainClass) throws IOException {
    String name = "io.gossip.samples." + service + "." + mainClass;
    Path sources = Build.ROOT.resolve("samples/minimal", service, "src/main/java");
    return Application.compileText(
        name,
        Files.readString(sources.resolve(name.replace('.', '/') + ".java")),
        ClassPath.of(POM));
  }

  private static Application readme() throws IOException {
    String source =
        Files.readString(Build.MODULE.resolve("src/test/resources/readme-application.txt"))
            .formatted(String.join("\n", README.examples("java")));
    int end = POM.lastIndexOf("</dependencies>");
    String pom = POM.substring(0, end) + WEB_CLIENT + POM.substring(end);
    Application application = Application.compileText("readme.Shop", source, ClassPath.of(pom));
    Files.writeString(
        application.classes().resolve("application.yml"), README.firstExample("yaml"));
    return application;
  }
}
