package io.gossip.spring.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.InstanceOfAssertFactories.STRING;
import static org.awaitility.Awaitility.await;

import io.gossip.membership.Problem;
import io.gossip.spring.Cluster;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.client.RestClient;
import tools.jackson.databind.JsonNode;

/** Checks when the alerts fire, and where they lead an operator. */
@Tag("slow")
class AlertRulesTest {
  private static final Path FOLDER = Path.of("..", "docs", "observability");
  private static final Path RULES = FOLDER.resolve("prometheus-rules.yml");
  private static final Path CASES = Path.of("src", "test", "prometheus", "rules-test.yml");

  @ParameterizedTest
  @MethodSource("io.gossip.spring.cluster.Scrape#all")
  void alertsFireForTroublesAndForNothingElse(Scrape scrape, @TempDir Path folder)
      throws Exception {
    Promtool.verify(Files.readString(RULES), cases(), scrape, folder);
  }

  @Test
  void springBootCountsFailedRequestsWithTheLabelsOfTheCases() {
    try (Cluster cluster = new Cluster()) {
      var stock = cluster.web(Failing.class, "stock", "management.metrics.tags.application=stock");
      var meters = stock.getBean(PrometheusMeterRegistry.class);

      RestClient.create()
          .get()
          .uri("http://127.0.0.1:{port}/apples", Cluster.webPort(stock))
          .exchange((request, response) -> response.getStatusCode());

      await()
          .atMost(Cluster.PATIENCE)
          .untilAsserted(() ->
              assertThat(found("http_server_requests_seconds_count(.+)", meters.scrape()))
                  .singleElement(STRING)
                  .contains(
                      "application=\"stock\"", "uri=\"/apples\"", "outcome=\"SERVER_ERROR\""));
    }
  }

  @Test
  void everyAlertFiresInSomeCase() throws IOException {
    String expected = cases().findValuesAsString("labels").toString();
    assertThat(found("alertname=\"(\\w+)\"", expected)).containsAll(names());
  }

  @Test
  void everyKindOfProblemHasAnAlert() throws IOException {
    String expressions =
        alerts().stream().map(alert -> alert.path("expr").asString()).toList().toString();
    for (Problem.Kind kind : Problem.Kind.values()) {
      assertThat(found("kind=\"([\\w-]+)\"", expressions))
          .contains(kind.name().toLowerCase(Locale.ROOT).replace('_', '-'));
    }
  }

  @Test
  void everyAlertLinksToItsParagraph() throws IOException {
    assertThat(found("(?m)^### (.+)\\R\\w", Files.readString(FOLDER.resolve("ALERTS.md"))))
        .containsExactlyInAnyOrderElementsOf(names());
    for (JsonNode alert : alerts()) {
      String anchor = alert.path("alert").asString().toLowerCase(Locale.ROOT);
      assertThat(alert.at("/annotations/runbook_url").asString())
          .isEqualTo("docs/observability/ALERTS.md#" + anchor);
    }
  }

  @Test
  void everyEndpointComesWithThePropertyThatExposesIt() throws IOException {
    for (JsonNode alert : alerts()) {
      String text = alert.path("annotations").toString();
      assertThat(found("management.endpoints.web.exposure.include=(\\w+)", text))
          .as(text)
          .isEqualTo(found("/actuator/(\\w+)", text));
    }
  }

  private static JsonNode cases() throws IOException {
    return ObservabilityFilesTest.yaml(Files.readString(CASES));
  }

  private static List<String> names() throws IOException {
    return alerts().stream().map(alert -> alert.path("alert").asString()).toList();
  }

  private static List<JsonNode> alerts() throws IOException {
    return ObservabilityFilesTest.rules(Files.readString(RULES)).stream()
        .filter(rule -> rule.has("alert"))
        .toList();
  }

  private static List<String> found(String pattern, String text) {
    return Pattern.compile(pattern).matcher(text).results().map(match -> match.group(1)).toList();
  }

  @RestController
  static final class Failing {

    @GetMapping("/apples")
    ResponseEntity<Void> apples() {
      return ResponseEntity.internalServerError().build();
    }
  }
}
