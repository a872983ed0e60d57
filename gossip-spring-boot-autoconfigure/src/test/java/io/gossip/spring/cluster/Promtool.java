package io.gossip.spring.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.abort;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Runs the cases of {@code promtool test rules}, with their series as a {@link Scrape} sees them.
 */
final class Promtool {

  private static final Pattern RANGE = Pattern.compile("\\[(\\d+)m]");

  private Promtool() {}

  /** Fails unless all cases pass. Their series have one value a minute. */
  static void verify(String rules, JsonNode cases, Scrape scrape, Path folder)
      throws IOException, InterruptedException {
    String interval = scrape.interval().toSeconds() + "s";
    ObjectNode file = (ObjectNode) cases.deepCopy();
    file.put("evaluation_interval", interval).putArray("rule_files").add("rules.yml");
    for (JsonNode test : file.path("tests")) {
      ((ObjectNode) test).put("interval", interval);
      for (JsonNode input : test.path("input_series")) {
        ((ObjectNode) input)
            .put("series", scrape.stored(input.path("series").asString()))
            .put("values", scrape.samples(input.path("values").asString()));
      }
    }
    Files.writeString(folder.resolve("rules.yml"), withOpenRanges(rules));
    Files.writeString(folder.resolve("cases.yml"), withOpenRanges(file.toString()));

    Path output = folder.resolve("output");
    Process promtool = start(folder.resolve("cases.yml"), output);
    try {
      assertThat(promtool.waitFor(2, TimeUnit.MINUTES)).isTrue();
      assertThat(promtool.exitValue()).as("%s%n%s", scrape, Files.readString(output)).isZero();
    } finally {
      promtool.destroyForcibly();
    }
  }

  /**
   * Shortens each range by a millisecond. promtool evaluates at the very moment of a scrape, so
   * before version 3 its ranges hold one sample more than those of a running Prometheus.
   */
  private static String withOpenRanges(String text) {
    return RANGE
        .matcher(text)
        .replaceAll(range ->
            "[" + (Duration.ofMinutes(Long.parseLong(range.group(1))).toMillis() - 1) + "ms]");
  }

  private static Process start(Path cases, Path output) {
    try {
      return new ProcessBuilder("promtool", "test", "rules", cases.toString())
          .redirectErrorStream(true)
          .redirectOutput(output.toFile())
          .start();
    } catch (IOException e) {
      return abort("promtool is not installed: " + e.getMessage());
    }
  }
}
