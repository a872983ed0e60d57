package io.gossip.spring.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.abort;

import io.gossip.membership.Problem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** Checks when the alerts fire, and where they lead an operator. */
@Tag("slow")
class AlertRulesTest {
  private static final Path FOLDER = Path.of("..", "docs", "observability");
  private static final Path CASES = Path.of("src", "test", "prometheus", "rules-test.yml");

  @Test
  void alertsFireForTroublesAndForNothingElse(@TempDir Path folder) throws Exception {
    Path output = folder.resolve("output");
    Process promtool = startPromtool(output);
    try {
      assertThat(promtool.waitFor(2, TimeUnit.MINUTES)).isTrue();
      assertThat(promtool.exitValue()).as(Files.readString(output)).isZero();
    } finally {
      promtool.destroyForcibly();
    }
  }

  @Test
  void everyAlertFiresInSomeCase() throws IOException {
    assertThat(found("alertname=\"(\\w+)\"", Files.readString(CASES))).containsAll(names());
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

  private static Process startPromtool(Path output) {
    try {
      return new ProcessBuilder("promtool", "test", "rules", CASES.toString())
          .redirectErrorStream(true)
          .redirectOutput(output.toFile())
          .start();
    } catch (IOException e) {
      return abort("promtool is not installed: " + e.getMessage());
    }
  }

  private static List<String> names() throws IOException {
    return alerts().stream().map(alert -> alert.path("alert").asString()).toList();
  }

  private static List<JsonNode> alerts() throws IOException {
    return ObservabilityFilesTest.rules(Files.readString(FOLDER.resolve("prometheus-rules.yml")))
        .stream()
        .filter(rule -> rule.has("alert"))
        .toList();
  }

  private static List<String> found(String pattern, String text) {
    return Pattern.compile(pattern).matcher(text).results().map(match -> match.group(1)).toList();
  }
}
