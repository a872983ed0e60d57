package io.gossip.spring.fleet.dns;

import io.gossip.spring.Cluster;
import jakarta.servlet.http.HttpServletRequest;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;

/**
 * The applications of one zone, and a user of the proxies there. It reads a command from each line,
 * and answers with a line that begins with {@code #}.
 */
final class ZoneMain {

  private final String address;
  private final Map<String, ConfigurableApplicationContext> books = new HashMap<>();
  private final HttpClient client =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private final Set<String> failures = new ConcurrentSkipListSet<>();
  private int gossipPort = 7946;

  private ZoneMain(String address) {
    this.address = address;
  }

  public static void main(String[] arguments) throws IOException {
    ZoneMain zone = new ZoneMain(arguments[0]);
    BufferedReader input =
        new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
    for (String line = input.readLine(); line != null; line = input.readLine()) {
      System.out.println("#" + zone.run(line.split(" ", -1)));
    }
  }

  @SuppressWarnings("FutureReturnValueIgnored") // the load ends with the process
  private Object run(String[] words) throws IOException {
    switch (words[0]) {
      case "dns" ->
          application("dns").web(WebApplicationType.NONE).properties(DnsPage.properties(0)).run();
      case "worker" -> application("worker").web(WebApplicationType.NONE).run();
      case "start" ->
          books.put(
              words[1],
              application("books")
                  .properties(DnsPage.properties(1))
                  .run("--server.port=" + words[1]));
      case "stop" -> Objects.requireNonNull(books.remove(words[1])).close();
      case "load" ->
          Executors.newSingleThreadScheduledExecutor()
              .scheduleWithFixedDelay(() -> call(words[1]), 0, 10, TimeUnit.MILLISECONDS);
      case "backends" -> {
        return Stream.generate(() -> call(words[1]))
            .limit(9)
            .collect(Collectors.toCollection(TreeSet::new));
      }
      case "phase" -> {
        return Cluster.node(books.values().iterator().next()).phase();
      }
      case "failures" -> {
        List<String> since = List.copyOf(failures);
        failures.clear();
        return since;
      }
      default -> throw new IllegalArgumentException(words[0]);
    }
    return "done";
  }

  private SpringApplicationBuilder application(String name) {
    return new SpringApplicationBuilder(Cluster.Application.class, Books.class)
        .properties(
            "spring.application.name=" + name,
            "gossip.seeds=10.44.0.1",
            "gossip.security.insecure=true",
            "gossip.bind.port=" + gossipPort++,
            "gossip.instance.zone=" + address);
  }

  /** Neither the client nor a proxy repeats a POST that it has sent. */
  private String call(String proxyPort) {
    HttpRequest request =
        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + proxyPort + "/"))
            .POST(HttpRequest.BodyPublishers.noBody())
            .build();
    String answer =
        client
            .sendAsync(request, HttpResponse.BodyHandlers.ofString())
            .thenApply(response ->
                response.statusCode() == 200 ? response.body() : "status " + response.statusCode())
            .exceptionally(Throwable::toString)
            .join();
    if (!answer.matches("\\d+")) {
      failures.add(proxyPort + ": " + answer);
    }
    return answer;
  }

  @RestController
  static class Books {
    @PostMapping("/")
    String port(HttpServletRequest request) {
      return Integer.toString(request.getLocalPort());
    }
  }
}
