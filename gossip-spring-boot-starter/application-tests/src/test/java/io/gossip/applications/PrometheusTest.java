package io.gossip.applications;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A real Prometheus, set up as the manual says. */
@Tag("slow")
class PrometheusTest {

  private static final ManualPage PAGE = ManualPage.read("docs/how-to/PROMETHEUS.md");

  @Test
  void prometheusScrapesEachInstanceKeepsAKilledOneAndDropsOneThatLeft() throws IOException {
    Commands.assumeInstalled("prometheus");
    Path folder = Build.newFolder("prometheus");
    String settings =
        "--spring.config.import=file:"
            + Files.writeString(folder.resolve("application.yml"), PAGE.firstExample("yaml"));
    Application servlet = application("webmvc");
    try (ApplicationProcess shop =
            servlet.start(
                "shop",
                settings,
                "--spring.jackson.serialization.write-single-elem-arrays-unwrapped=true");
        ApplicationProcess books =
            servlet.start(
                "books",
                settings,
                shop.asSeed(),
                "--server.servlet.context-path=/books",
                "--management.endpoints.web.path-mapping.prometheus=meters",
                "--gossip.instance.metadata[team/name]=a \"b\"");
        ApplicationProcess stock =
            application("webflux")
                .start(
                    "stock",
                    settings,
                    shop.asSeed(),
                    "--management.server.port=0",
                    "--management.server.address=" + Ports.HOST);
        ApplicationProcess prometheus = prometheus(folder, shop)) {
      awaitApplications(prometheus, "up == 1", "books", "shop", "stock");
      assertThat(shop.get("/actuator/gossiptargets?service=books&service=stock"))
          .contains("\"books\"", "\"stock\"")
          .doesNotContain("\"shop\"");

      books.close();
      stock.stop();
      shop.awaitLine(" failed: ");
      awaitApplications(prometheus, "up", "books", "shop");
      awaitApplications(prometheus, "up == 0", "books");
      prometheus.awaitThat(
          () -> assertThat(prometheus.get("/api/v1/targets")).contains("\"FAILED\""));

      shop.stop();
      try (ApplicationProcess restarted = servlet.start("shop", shop.ports(), settings)) {
        restarted.awaitStarted();
        prometheus.awaitLine("HTTP status 503");
        awaitApplications(prometheus, "up == 1", "shop");
        assertThat(prometheus.get("/api/v1/targets")).contains("/books/actuator/meters");
      }
    }
  }

  private static Application application(String web) {
    return Application.compile(
        "empty.Empty",
        Pom.of(Pom.boot(web), Pom.STARTER, "io.micrometer:micrometer-registry-prometheus"));
  }

  private static ApplicationProcess prometheus(Path folder, ApplicationProcess asked)
      throws IOException {
    String example = PAGE.examples("yaml").get(1);
    assertThat(example).contains("http://shop.internal:8080");
    Path file =
        Files.writeString(
            folder.resolve("prometheus.yml"),
            "global: {scrape_interval: 2s}\n"
                + example.replace("http://shop.internal:8080", asked.url("")));
    Ports ports = Ports.free();
    // By then the member has joined, so a 503 in the log comes from its restart.
    asked.awaitThat(() -> asked.get("/actuator/gossiptargets"));
    return ApplicationProcess.start(
        "prometheus",
        ports,
        List.of(
            "prometheus",
            "--config.file=" + file,
            "--storage.tsdb.path=data",
            "--web.listen-address=" + Ports.HOST + ":" + ports.http()));
  }

  private static void awaitApplications(
      ApplicationProcess prometheus, String query, String... names) {
    String path = "/api/v1/query?query=" + URLEncoder.encode(query, StandardCharsets.UTF_8);
    Pattern label = Pattern.compile("\"job\":\"(\\w+)\"");
    prometheus.awaitThat(() ->
        assertThat(label.matcher(prometheus.get(path)).results().map(each -> each.group(1)))
            .containsExactlyInAnyOrder(names));
  }
}
