package io.gossip.spring.actuate.dashboard;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.spring.Cluster;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Measures the dashboard with 5,000 members. docs/contributing/BENCHMARKS.md has the command. */
@InBrowser
@Timeout(value = 15, unit = TimeUnit.MINUTES)
class DashboardBenchmark {

  private static final Duration SPAN = Duration.ofMinutes(1);

  @Test
  void timeToTheVerdictAndProcessorTimeOfAnOpenPage(Browser browser, Scene scene)
      throws IOException {
    var shop = scene.crowdedShop();
    browser.open(
        Cluster.management(shop, "/actuator")); // a browser and a servlet that have started
    percentOfACore(); // the node tells the others what it has just learned
    System.out.printf("no page: %.2f %% of a core%n", percentOfACore());
    for (String query :
        List.of("", "?view=members&q=eu-1a+1.2", "?view=map", "?service=service-7", "")) {
      browser.open(shop, query);
      browser.until("document.querySelector('.verdict')");
      int millis = browser.run("return Math.round(performance.now())").asInt();
      System.out.printf(
          "%-28s verdict after %4d ms, %.2f %% of a core%n", query, millis, percentOfACore());
      assertThat(browser.title()).contains("service-249");
    }
  }

  /** Returns the processor time of this whole process, with its compiler and its collector. */
  private static double percentOfACore() {
    Duration before = processorTime();
    new CompletableFuture<Boolean>()
        .completeOnTimeout(true, SPAN.toMillis(), TimeUnit.MILLISECONDS)
        .join();
    return 100.0 * processorTime().minus(before).toMillis() / SPAN.toMillis();
  }

  private static Duration processorTime() {
    return ProcessHandle.current().info().totalCpuDuration().orElseThrow();
  }
}
