package io.gossip.applications;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Prints what 2,000 registrations cost at two members and at Eureka's server. It runs only when it
 * is named.
 */
class EurekaBenchmark {
  private static final int INSTANCES = 2_000;
  private static final int FETCHES = 300;
  private static final int CHANGES = 20;
  private static final String EXPOSE = "--management.endpoints.web.exposure.include=gossipevents";

  private final int one = Ports.next();
  private final int two = Ports.next();

  @Test
  void servesTheSameInstancesAsEureka() throws IOException {
    Application member =
        withJvmDefaults(
            Application.compile("empty.Empty", Pom.of(Pom.STARTER, Pom.boot("webmvc"))));
    try (ApplicationProcess first = member.start("first", "--gossip.eureka.port=" + one, EXPOSE);
        ApplicationProcess second =
            member.start("second", "--gossip.eureka.port=" + two, first.asSeed(), EXPOSE);
        ApplicationProcess eureka = RealEureka.start(withJvmDefaults(RealEureka.server()), true)) {
      int real = eureka.ports().http();
      awaitListed(one, "SECOND");
      awaitListed(two, "FIRST");
      awaitListed(real, "applications");
      long memberHeap = liveBytes(first);
      long eurekaHeap = liveBytes(eureka);
      for (int i = 0; i < INSTANCES; i++) {
        register(one, i);
        register(real, i);
      }
      awaitListed(real, "UP_" + INSTANCES + "_");

      for (String encoding : List.of("gzip", "identity")) {
        compareFetches(real, encoding);
      }
      System.out.println(
          "Until a change is listed, ms: other member "
              + changes(one, two, CHANGES)
              + ", Eureka "
              + changes(real, real, 2));
      System.out.println(
          "Added heap, kB: member "
              + (liveBytes(first) - memberHeap) / 1000
              + ", Eureka "
              + (liveBytes(eureka) - eurekaHeap) / 1000);
      System.out.println(
          "A member was suspected: "
              + Stream.of(first, second)
                  .anyMatch(each -> each.get("/actuator/gossipevents").contains("SUSPECT")));
    }
  }

  private void compareFetches(int real, String encoding) throws IOException {
    List<Long> ours = new ArrayList<>();
    List<Long> theirs = new ArrayList<>();
    for (int i = 0; i < FETCHES; i++) {
      ours.add(fetchMicros(one, encoding));
      theirs.add(fetchMicros(real, encoding));
    }
    System.out.println(
        "Full list, "
            + encoding
            + ", microseconds: member "
            + summary(ours)
            + ", Eureka "
            + summary(theirs));
  }

  private static String changes(int writeAt, int readAt, int count) throws IOException {
    List<Long> millis = new ArrayList<>();
    for (int i = INSTANCES; i < INSTANCES + count; i++) {
      long began = System.nanoTime();
      register(writeAt, i);
      awaitListed(readAt, "\"instance-" + i + "\"");
      millis.add((System.nanoTime() - began) / 1_000_000);
    }
    return summary(millis);
  }

  private static String summary(List<Long> values) {
    return "median "
        + values.stream().sorted().toList().get(values.size() / 2)
        + " max "
        + Collections.max(values);
  }

  private static long fetchMicros(int port, String encoding) throws IOException {
    long began = System.nanoTime();
    assertThat(fetch(port, encoding)).hasSizeGreaterThan(10 * INSTANCES);
    return (System.nanoTime() - began) / 1000;
  }

  private static void awaitListed(int port, String text) {
    await()
        .atMost(Duration.ofMinutes(4))
        .pollInterval(Duration.ofMillis(50))
        .ignoreExceptions()
        .until(() -> new String(fetch(port, "identity"), StandardCharsets.UTF_8).contains(text));
  }

  private static byte[] fetch(int port, String encoding) throws IOException {
    HttpURLConnection request = open(port, "");
    request.setRequestProperty("Accept-Encoding", encoding);
    try (InputStream body = request.getInputStream()) {
      return body.readAllBytes();
    }
  }

  private static void register(int port, int number) throws IOException {
    String app = "APP-" + number % 100;
    HttpURLConnection request = open(port, app);
    request.setDoOutput(true);
    request.setRequestProperty("Content-Type", "application/json");
    request
        .getOutputStream()
        .write(
            RealEureka.registration(app, "instance-" + number, 1 + number)
                .getBytes(StandardCharsets.UTF_8));
    assertThat(request.getResponseCode()).isEqualTo(204);
  }

  private static HttpURLConnection open(int port, String app) throws IOException {
    HttpURLConnection request =
        (HttpURLConnection)
            URI.create("http://" + Ports.HOST + ":" + port + "/eureka/apps/" + app)
                .toURL()
                .openConnection();
    request.setRequestProperty("Accept", "application/json");
    return request;
  }

  private static long liveBytes(ApplicationProcess process) {
    String total =
        Commands.shell(
                Path.of(Application.JAVA).resolveSibling("jcmd")
                    + " "
                    + process.pid()
                    + " GC.class_histogram | tail -1")
            .strip();
    return Long.parseLong(total.substring(total.lastIndexOf(' ') + 1));
  }

  private static Application withJvmDefaults(Application compiled) {
    return new Application(
        compiled.mainClass(), compiled.classes(), compiled.classPath(), List.of());
  }
}
