package io.gossip.spring.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Evaluates the queries of Grafana's panels, in a Prometheus that has none of our rules. */
@Tag("slow")
class GrafanaPanelsTest {
  private static final Path DASHBOARD =
      Path.of("..", "docs", "observability", "grafana-dashboard.json");
  private static final String SCRAPES = "io.gossip.spring.cluster.Scrape#all";
  private static final String CLUSTER = "shops";
  private static final String RISING = "0+60x5";
  private static final Pattern LEGEND = Pattern.compile("\\{\\{(\\w+)}}");

  /** The scrape interval that a data source assumes, unless its owner has set another. */
  private static final int DEFAULT_STEP_SECONDS = 15;

  private static JsonNode dashboard;
  private static List<Observed.Sample> scraped;

  private final List<Map<String, String>> series = new ArrayList<>();
  private final List<Map<String, Object>> checks = new ArrayList<>();

  @TempDir Path folder;

  @BeforeAll
  static void scrape() throws IOException {
    dashboard = JsonMapper.shared().readTree(Files.readAllBytes(DASHBOARD));
    try (Observed application = new Observed()) {
      scraped = application.scrape();
    }
  }

  @ParameterizedTest
  @MethodSource(SCRAPES)
  void everyQueryGivesDataWithTheLabelsOfItsLegend(Scrape scrape) throws Exception {
    for (Observed.Sample sample : scraped) {
      Map<String, String> labels = new LinkedHashMap<>(sample.labels());
      labels.putAll(Map.of(Observed.CLUSTER, CLUSTER, "instance", "a"));
      given(Scrape.series(sample.name(), labels), RISING);
    }
    givenRequests("a", "/books", "SERVER_ERROR", RISING);

    for (JsonNode targets : dashboard.findValues("targets")) {
      for (JsonNode target : targets) {
        String data = "(%s) > -Inf".formatted(query(target));
        for (var label :
            LEGEND.matcher(target.path("legendFormat").asString()).results().toList()) {
          data += " unless on (%s) vector(0)".formatted(label.group(1));
        }
        expect("group(%s)".formatted(data), Map.of("{}", 1));
      }
    }
    assertThat(checks).hasSizeGreaterThan(40);
    verify(scrape);
  }

  @ParameterizedTest
  @MethodSource(SCRAPES)
  void instancesAreCountedByOurServiceAndNotByThatOfKubernetes(Scrape scrape) throws Exception {
    String up = "gossip_service_instances{gossip_cluster=\"shops\", status=\"up\", %s}";
    given(up.formatted("instance=\"a\", service=\"books\""), "3x5");
    given(up.formatted("instance=\"a\", service=\"shop\""), "2x5");
    String mail = "instance=\"b\", pod=\"b\", exported_service=\"mail\"";
    given(up.formatted(mail + ", service=\"web\""), "1x5");
    given(up.formatted(mail + ", service=\"headless\""), "1x5");

    expect(
        query("Instances by service"),
        Map.of("{service=\"books\"}", 3, "{service=\"shop\"}", 2, "{service=\"mail\"}", 1));
    verify(scrape);
  }

  @ParameterizedTest
  @MethodSource(SCRAPES)
  void requestsCountOnlyForTheClusterAndWithoutHealthChecks(Scrape scrape) throws Exception {
    String phase = "gossip_phase{gossip_cluster=\"%s\", application=\"shop\", instance=\"%s\"}";
    given(phase.formatted(CLUSTER, "a"), "1x5");
    givenRequests("a", "/books", "SERVER_ERROR", RISING);
    givenRequests("a", "/books", "SUCCESS", "0+180x5");
    givenRequests("a", "/actuator/health", "SERVER_ERROR", RISING);
    given(phase.formatted("other", "b"), "1x5");
    givenRequests("b", "/books", "SERVER_ERROR", RISING);

    String shop = "{application=\"shop\"}";
    expect("round(%s)".formatted(query("Requests")), Map.of(shop, 4));
    expect("round(100 * %s)".formatted(query("Failed requests")), Map.of(shop, 25));
    verify(scrape);
  }

  private void givenRequests(String instance, String uri, String outcome, String values) {
    var labels =
        Map.of("application", "shop", "instance", instance, "uri", uri, "outcome", outcome);
    given(Scrape.series("http_server_requests_seconds_count", labels), values);
  }

  private void given(String name, String values) {
    series.add(Map.of("series", name, "values", values));
  }

  private void expect(String query, Map<String, ? extends Number> values) {
    var samples =
        values.entrySet().stream()
            .map(sample -> Map.of("labels", sample.getKey(), "value", sample.getValue()))
            .toList();
    checks.add(Map.of("expr", query, "eval_time", "5m", "exp_samples", samples));
  }

  private void verify(Scrape scrape) throws IOException, InterruptedException {
    var test = Map.of("input_series", series, "promql_expr_test", checks);
    JsonNode cases = JsonMapper.shared().valueToTree(Map.of("tests", List.of(test)));
    Promtool.verify("groups: []", cases, scrape, folder);
  }

  private static String query(String title) {
    return query(
        dashboard
            .path("panels")
            .valueStream()
            .filter(panel -> panel.path("title").asString().equals(title))
            .findFirst()
            .orElseThrow()
            .at("/targets/0"));
  }

  /** Replaces the variables as Grafana does for the last hour of all instances. */
  private static String query(JsonNode target) {
    String minStep = target.path("interval").asString("");
    int stepSeconds =
        minStep.isEmpty() ? DEFAULT_STEP_SECONDS : 60 * Integer.parseInt(minStep.replace("m", ""));
    return target
        .path("expr")
        .asString()
        .replace("$cluster", CLUSTER)
        .replace("$application", ".*")
        .replace("$instance", ".*")
        .replace("$__range", "60m")
        .replace("$__rate_interval", 4 * stepSeconds / 60 + "m");
  }
}
