package io.gossip.applications;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.lab.Lab;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.IntToDoubleFunction;
import java.util.regex.Pattern;
import java.util.spi.ToolProvider;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Prints what the start of an empty web application costs with the starter, and with the clients of
 * Eureka and Consul. It runs only when it is named, and needs the program consul.
 */
class StartBenchmark {

  private static final int ROUNDS = Integer.getInteger("start.rounds", 30);
  private static final boolean HAS_AOT_CACHE = Boolean.getBoolean("start.aot-cache");
  private static final Pattern FIGURE = Pattern.compile("(\\w+)=(\\d+)");

  /** One way to find services, with the figures of its rounds. */
  private record Variant(
      String name, Application application, List<String> arguments, Map<String, List<Long>> cost) {

    static Variant of(String name, String starter, String... arguments) throws IOException {
      Application compiled =
          Application.compile(
              "measured.Measured", Pom.of(starter, Pom.boot("webmvc"), Pom.boot("actuator")));
      Application withJvmDefaults =
          new Application(
              compiled.mainClass(), compiled.classes(), compiled.classPath(), List.of());
      return new Variant(
          name,
          HAS_AOT_CACHE ? trained(withJvmDefaults, arguments) : withJvmDefaults,
          List.of(arguments),
          new LinkedHashMap<>());
    }

    /** Makes the training run of the manual. The cache takes classes only from jars. */
    private static Application trained(Application plain, String... arguments) throws IOException {
      Path folder = Build.newFolder("cache");
      Path jar = folder.resolve("measured.jar");
      Path cache = folder.resolve("measured.aot");
      String[] packing = {"-cf", jar.toString(), "-C", plain.classes().toString(), "."};
      assertThat(ToolProvider.findFirst("jar").orElseThrow().run(System.out, System.err, packing))
          .isZero();
      Application packed = new Application(plain.mainClass(), jar, plain.classPath(), List.of());
      try (ApplicationProcess training =
          packed
              .withJvmOptions("-XX:AOTCacheOutput=" + cache, "-Dspring.context.exit=onRefresh")
              .start("training", arguments)) {
        assertThat(training.awaitExit()).as(training.output()).isZero();
      }
      return packed.withJvmOptions("-XX:AOTCache=" + cache, "-XX:AOTMode=on");
    }

    void measure() {
      try (ApplicationProcess process = application.start(name, arguments.toArray(String[]::new))) {
        process.awaitLine("End of the figures");
        FIGURE
            .matcher(process.awaitLine("Cost:"))
            .results()
            .forEach(each -> figures(each.group(1)).add(Long.valueOf(each.group(2))));
      }
    }

    List<Long> figures(String figure) {
      return cost.computeIfAbsent(figure, any -> new ArrayList<>());
    }
  }

  @Test
  @Timeout(value = 1, unit = TimeUnit.HOURS)
  void startsWithEachClientInTurn() throws IOException {
    try (ApplicationProcess eureka = RealEureka.start(RealEureka.server(), false).awaitStarted();
        ApplicationProcess consul = RealConsul.start(Ports.free())) {
      consul.awaitThat(() -> assertThat(consul.get("/v1/catalog/services")).contains("consul"));
      Variant ours = Variant.of("starter", Pom.STARTER, "--gossip.encryption.keys=" + Lab.KEY);
      List<Variant> variants =
          List.of(
              ours,
              Variant.of(
                  "eureka",
                  Pom.cloud("netflix-eureka-client"),
                  "--eureka.instance.hostname=" + Ports.HOST,
                  "--eureka.client.service-url.defaultZone=" + eureka.url("/eureka/")),
              Variant.of(
                  "consul",
                  Pom.cloud("consul-discovery"),
                  "--spring.cloud.consul.host=" + Ports.HOST,
                  "--spring.cloud.consul.port=" + consul.ports().http(),
                  "--spring.cloud.consul.discovery.hostname=" + Ports.HOST),
              Variant.of("disabled", Pom.STARTER, "--gossip.enabled=false"));

      for (int round = 0; round < ROUNDS; round++) {
        variants.forEach(Variant::measure);
      }

      assertThat(ours.cost).isNotEmpty();
      variants.forEach(each -> print(each, ours));
    }
  }

  /** The speed of a machine varies, so each ratio is taken within one round. */
  private static void print(Variant variant, Variant ours) {
    variant.cost.forEach((figure, values) ->
        System.out.printf(
            "%s: %s %.0f; the starter has %.1f %% of it%n",
            variant.name,
            figure,
            median(values::get),
            median(round -> 100.0 * ours.figures(figure).get(round) / values.get(round))));
  }

  private static double median(IntToDoubleFunction ofRound) {
    return IntStream.range(0, ROUNDS).mapToDouble(ofRound).sorted().toArray()[ROUNDS / 2];
  }
}
