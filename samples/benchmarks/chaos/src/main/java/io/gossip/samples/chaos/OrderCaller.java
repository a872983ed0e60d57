package io.gossip.samples.chaos;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.ConnectException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.locks.LockSupport;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.restclient.autoconfigure.RestClientBuilderConfigurer;
import org.springframework.cloud.client.loadbalancer.LoadBalanced;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Scope;
import org.springframework.web.client.RestClient;

/**
 * Posts orders, by the name of the service or to {@code --proxy}. A line of the input is a rate and
 * a number of calls, or {@code worker} and a number of seconds. It answers each with a result.
 */
@EnableAutoConfiguration
public class OrderCaller {

  /** {@code result CALLS FAILED UNSENT}: the last are failed calls that got no connection. */
  static final String RESULT = "#result";

  private enum End {
    ANSWERED,
    FAILED,
    UNSENT
  }

  private static final ExecutorService THREADS = Executors.newCachedThreadPool();

  /** Starts the application, which has the usual properties. */
  public static void main(String[] args) throws IOException {
    Parent.endWithParent();
    ConfigurableApplicationContext context =
        new SpringApplicationBuilder(OrderCaller.class)
            .properties("spring.config.name=customer")
            .run(args);
    String proxy = context.getEnvironment().getProperty("proxy");
    RestClient client =
        proxy == null
            ? context.getBean(RestClient.Builder.class).baseUrl("http://orders").build()
            : context
                .getBean(RestClientBuilderConfigurer.class)
                .configure(RestClient.builder())
                .baseUrl(proxy)
                .build();
    BufferedReader input =
        new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
    Line.report(Line.READY, Line.now());
    for (String line = input.readLine(); line != null; line = input.readLine()) {
      List<String> words = Line.words(line);
      int amount = Integer.parseInt(words.get(1));
      List<End> ends =
          words.get(0).equals("worker")
              ? inTurn(client, amount)
              : steadily(client, Integer.parseInt(words.get(0)), amount);
      Line.report(
          RESULT,
          ends.size(),
          ends.stream().filter(end -> end != End.ANSWERED).count(),
          ends.stream().filter(end -> end == End.UNSENT).count());
    }
  }

  @Bean
  @LoadBalanced
  @Scope("prototype")
  RestClient.Builder restClientBuilder(RestClientBuilderConfigurer boot) {
    return boot.configure(RestClient.builder());
  }

  private static List<End> steadily(RestClient client, int perSecond, int count) {
    List<CompletableFuture<End>> calls = new ArrayList<>();
    long begun = System.nanoTime();
    for (long i = 0; i < count; i++) {
      LockSupport.parkNanos(begun + i * 1_000_000_000 / perSecond - System.nanoTime());
      calls.add(CompletableFuture.supplyAsync(() -> call(client), THREADS));
    }
    return calls.stream().map(CompletableFuture::join).toList();
  }

  private static List<End> inTurn(RestClient client, int seconds) {
    List<End> ends = new ArrayList<>();
    for (long end = System.nanoTime() + seconds * 1_000_000_000L; System.nanoTime() - end < 0; ) {
      ends.add(call(client));
    }
    return ends;
  }

  private static End call(RestClient client) {
    try {
      client.post().uri("/orders").body("apple").retrieve().toBodilessEntity();
      return End.ANSWERED;
    } catch (RuntimeException e) {
      return e.getCause() instanceof ConnectException ? End.UNSENT : End.FAILED;
    }
  }
}
