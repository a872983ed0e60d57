package io.gossip.samples.quickstart;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.gossip.samples.quickstart.inventory.InventoryApplication;
import io.gossip.samples.quickstart.pricing.PricingApplication;
import io.gossip.samples.quickstart.shop.ShopApplication;
import java.io.File;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Builds the shop ahead of time without the settings of its deployment, and starts it with them and
 * with a cache of its classes.
 */
@Tag("slow")
class AheadOfTimeTest {

  /** Settings that only the deployment knows. */
  private static final Map<String, String> DEPLOYMENT =
      Map.of(
          "GOSSIP_ENCRYPTION_KEYS", "bG9uZyBlbm91Z2ggdG8gYmUgYSBrZXkgaW4gYSB0ZXM=",
          "GOSSIP_INSTANCE_ZONE", "north",
          "GOSSIP_STATUS_HEALTHGROUP", "readiness",
          "GOSSIP_STATUS_HEALTHINTERVAL", "200ms");

  /** The class path of the tests, which Maven hides behind its own jar. */
  private static final String CLASSES =
      System.getProperty("surefire.test.class.path", System.getProperty("java.class.path"));

  private static final HttpClient HTTP = HttpClient.newHttpClient();

  /** Set at build time as well, because Spring Boot chooses the endpoints then. */
  private static final String ENDPOINTS = "--management.endpoints.web.exposure.include=*";

  private static final String KEYS_ENDPOINT = "--management.endpoint.gossipkeys.access=read-only";
  private static final String ERROR_MESSAGES = "--spring.web.error.include-message=always";
  private static final Path OUTPUT = Path.of("target", "ahead-of-time.log");

  private final List<Process> processes = new ArrayList<>();

  @TempDir private Path folder;

  @AfterEach
  void stop() {
    processes.forEach(Process::destroyForcibly);
    processes.forEach(each -> each.onExit().join());
  }

  @Test
  void shopBuiltAheadOfTimeUsesTheSettingsOfItsDeployment() throws Exception {
    String built = jars(build() + File.pathSeparator + CLASSES);
    int first = freePort();
    int second = freePort();
    int inventory = freePort();
    start(CLASSES, List.of(), InventoryApplication.class, inventory, first, second);
    int pricing = freePort();
    start(CLASSES, List.of(), PricingApplication.class, pricing, second, first);

    List<String> ahead = new ArrayList<>(List.of("-Dspring.aot.enabled=true"));
    Path cache = folder.resolve("classes.cache");
    List<String> training = new ArrayList<>(ahead);
    training.add("-XX:AOTCacheOutput=" + cache);
    training.add("-Dspring.context.exit=onRefresh");
    int port = freePort();
    Process trained = start(built, training, ShopApplication.class, port, freePort(), first);
    assertThat(trained.waitFor()).as("%s says why", OUTPUT).isZero();
    assertThat(cache).exists();

    ahead.add("-XX:AOTCache=" + cache);
    start(built, ahead, ShopApplication.class, port, freePort(), first);
    await()
        .atMost(Duration.ofMinutes(2))
        .until(() -> get(port, "/order/apple").contains("inventoryInstance"));
    assertThat(get(port, "/actuator/gossip")).contains("\"zone\":\"north\"");
    assertThat(get(port, "/actuator/gossipkeys")).contains("\"settled\":true");

    assertThat(get(port, "/prices")).contains("\"apple\":5.99");
    put(pricing, "/price/apple/0.49");
    await().until(() -> get(port, "/prices").contains("\"apple\":0.49"));

    assertThat(get(port, "/order/apple")).contains("\"freeShipping\":false");
    set(port, "feature.free-shipping", "on");
    set(port, "shop.discount", "50");
    assertThat(set(port, "shop.discount", "200")).isEqualTo(400);
    assertThat(get(port, "/order/apple")).contains("\"freeShipping\":true", "\"price\":0.24");
    await().until(() -> get(port, "/inventories").contains(":1.0}"));

    put(inventory, "/status/500");
    assertThat(get(port, "/order/apple")).isEqualTo("An inventory answered with status 500\n");
  }

  @Test
  void callToAServiceThatTheBuildDidNotKnowNamesTheRemedy() throws Exception {
    String without = "--spring.cloud.loadbalancer.eager-load.clients=pricing";
    String built = build(without) + File.pathSeparator + CLASSES;
    int port = freePort();

    List<String> arguments =
        List.of("--server.port=" + port, "--gossip.bind.port=0", "--gossip.seeds=", without);
    java(
        built,
        List.of("-Dspring.aot.enabled=true"),
        ShopApplication.class.getName(),
        Stream.concat(arguments.stream(), Stream.of(ERROR_MESSAGES)).toList(),
        Map.of());

    await().atMost(Duration.ofMinutes(2)).until(() -> !get(port, "/order/apple").isEmpty());
    assertThat(get(port, "/order/apple"))
        .contains("'inventory'", "spring.cloud.loadbalancer.eager-load.clients");
  }

  /**
   * Runs Spring's own processor as its Maven plugin does, and returns the folder with the result.
   */
  private Path build(String... more) throws Exception {
    Path sources = folder.resolve("sources");
    Path classes = Files.createDirectories(folder.resolve("classes"));
    Stream<String> arguments =
        Stream.of(
            ShopApplication.class.getName(),
            sources.toString(),
            classes.toString(),
            classes.toString(),
            "shop",
            "shop",
            ENDPOINTS,
            KEYS_ENDPOINT);
    Process processor =
        java(
            CLASSES,
            List.of(),
            "org.springframework.boot.SpringApplicationAotProcessor",
            Stream.concat(arguments, Stream.of(more)).toList(),
            Map.of());
    assertThat(processor.waitFor()).as("%s says why", OUTPUT).isZero();
    String path = classes + File.pathSeparator + CLASSES;
    List<String> options =
        new ArrayList<>(
            List.of("-proc:none", "-parameters", "-cp", path, "-d", classes.toString()));
    try (Stream<Path> files = Files.walk(sources)) {
      files.map(Path::toString).filter(file -> file.endsWith(".java")).forEach(options::add);
    }
    int result =
        ToolProvider.getSystemJavaCompiler().run(null, null, null, options.toArray(String[]::new));
    assertThat(result).isZero();
    return classes;
  }

  /** Returns the same class path without folders, because a cache can be made only of jars. */
  private String jars(String classPath) {
    List<String> jars = new ArrayList<>();
    for (String each : classPath.split(File.pathSeparator, -1)) {
      String jar = each;
      if (Files.isDirectory(Path.of(each))) {
        jar = folder.resolve("classes-" + jars.size() + ".jar").toString();
        int result =
            java.util.spi.ToolProvider.findFirst("jar")
                .orElseThrow()
                .run(System.out, System.err, "--create", "--file", jar, "-C", each, ".");
        assertThat(result).isZero();
      }
      jars.add(jar);
    }
    return String.join(File.pathSeparator, jars);
  }

  private Process start(
      String classPath, List<String> options, Class<?> main, int port, int gossip, int seed)
      throws IOException {
    return java(
        classPath,
        options,
        main.getName(),
        List.of(
            "--server.port=" + port,
            "--gossip.bind.port=" + gossip,
            "--gossip.seeds=127.0.0.1:" + seed,
            ENDPOINTS,
            KEYS_ENDPOINT),
        DEPLOYMENT);
  }

  private Process java(
      String classPath,
      List<String> options,
      String main,
      List<String> args,
      Map<String, String> environment)
      throws IOException {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(List.of("-Xmx128m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1"));
    command.addAll(options);
    command.addAll(List.of("-cp", classPath, main));
    command.addAll(args);
    ProcessBuilder builder =
        new ProcessBuilder(command)
            .redirectErrorStream(true)
            .redirectOutput(Redirect.appendTo(OUTPUT.toFile()));
    builder.environment().putAll(environment);
    Process process = builder.start();
    processes.add(process);
    return process;
  }

  private static String get(int port, String path) throws InterruptedException {
    HttpRequest request =
        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path)).build();
    try {
      HttpResponse<String> answer = HTTP.send(request, BodyHandlers.ofString());
      return answer.body();
    } catch (IOException e) {
      return ""; // not available yet
    }
  }

  private static void put(int port, String path) throws IOException, InterruptedException {
    URI uri = URI.create("http://127.0.0.1:" + port + path);
    HTTP.send(
        HttpRequest.newBuilder(uri).PUT(HttpRequest.BodyPublishers.noBody()).build(),
        BodyHandlers.discarding());
  }

  private static int freePort() throws IOException {
    try (ServerSocket socket = new ServerSocket(0)) {
      return socket.getLocalPort();
    }
  }

  private static int set(int port, String key, String value) throws Exception {
    String body = "{\"key\":\"" + key + "\",\"value\":\"" + value + "\"}";
    return HTTP.send(
            HttpRequest.newBuilder(
                    URI.create("http://127.0.0.1:" + port + "/actuator/gossipsettings"))
                .header("Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofString(body))
                .build(),
            BodyHandlers.discarding())
        .statusCode();
  }
}
