package io.gossip.applications;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.lab.Lab;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/**
 * Prints what a node with encryption adds to the start of an empty web application. It runs only
 * when it is named.
 */
class StartBenchmark {

  private static final int RUNS = 9;
  private static final Pattern FIGURE = Pattern.compile("(\\w+)=(\\d+)");

  @Test
  void startsWithAndWithoutTheNodeInTurn() {
    Application compiled =
        Application.compile("measured.Measured", Pom.of(Pom.STARTER, Pom.boot("webmvc")));
    Application withJvmDefaults =
        new Application(compiled.mainClass(), compiled.classes(), compiled.classPath(), List.of());
    Map<String, Long> with = new LinkedHashMap<>();
    Map<String, Long> without = new LinkedHashMap<>();
    for (int run = 0; run < RUNS; run++) {
      keepLeast(with, withJvmDefaults.start("with", "--gossip.encryption.keys=" + Lab.KEY));
      keepLeast(without, withJvmDefaults.start("without", "--gossip.enabled=false"));
    }
    assertThat(with).isNotEmpty().containsOnlyKeys(without.keySet());
    System.out.println("With the node:    " + with);
    System.out.println("Without the node: " + without);
  }

  private static void keepLeast(Map<String, Long> least, ApplicationProcess process) {
    try (process) {
      process.awaitLine("End of the figures");
      FIGURE
          .matcher(process.awaitLine("Cost:"))
          .results()
          .forEach(each -> least.merge(each.group(1), Long.valueOf(each.group(2)), Math::min));
    }
  }
}
