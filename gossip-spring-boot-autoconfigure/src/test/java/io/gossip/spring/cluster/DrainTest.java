package io.gossip.spring.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.gossip.spring.Cluster;
import io.gossip.spring.addressee.Addressee;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.apache.tomcat.util.threads.ThreadPoolExecutor;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.tomcat.TomcatWebServer;
import org.springframework.boot.web.server.context.WebServerApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.context.event.EventListener;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;
import reactor.core.publisher.Mono;

/** What a stopping instance waits for after its drain delay, which is zero here. */
@Tag("slow")
class DrainTest {

  private static final String[] TWO_THREADS = {
    "server.tomcat.threads.max=2", "server.tomcat.threads.min-spare=2"
  };

  /** Well below the limit of the drain. */
  private static final Duration SOON = Duration.ofSeconds(6);

  private final Cluster cluster = new Cluster();
  private final HttpClient http =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

  @AfterEach
  void stop() {
    http.shutdownNow();
    cluster.close();
  }

  @Test
  void requestsInTheQueueOfTheWebServerAreAnswered() {
    ConfigurableApplicationContext stock = cluster.web(Orders.class, "stock", TWO_THREADS);
    Orders orders = stock.getBean(Orders.class);
    List<CompletableFuture<Integer>> answers =
        Stream.generate(() -> send(post(stock, "/held"))).limit(8).toList();
    awaitQueue(stock, 6);

    CompletableFuture<Void> closed = CompletableFuture.runAsync(stock::close);
    await()
        .atMost(Cluster.PATIENCE)
        .until(() -> orders.drained.isDone() || queueSize(stock) > 6); // with the drain's own turn
    assertThat(orders.drained).isNotDone();
    orders.permits.release(8);

    assertThat(answers)
        .allSatisfy(each -> assertThat(each).succeedsWithin(Cluster.PATIENCE).isEqualTo(200));
    assertThat(closed).succeedsWithin(Cluster.PATIENCE);
  }

  @Test
  void aQueueThatDoesNotMoveDelaysTheStopOnlyUpToALimit() {
    ConfigurableApplicationContext stock = cluster.web(Orders.class, "stock", TWO_THREADS);
    Orders orders = stock.getBean(Orders.class);
    List<CompletableFuture<Integer>> _ =
        Stream.generate(() -> send(post(stock, "/held"))).limit(3).toList();
    awaitQueue(stock, 1);

    CompletableFuture<Void> closed = CompletableFuture.runAsync(stock::close);

    assertThat(orders.drained).succeedsWithin(Cluster.PATIENCE);
    orders.permits.release(3);
    assertThat(closed).succeedsWithin(Cluster.PATIENCE);
  }

  @ParameterizedTest
  @EnumSource(names = {"SERVLET", "REACTIVE"})
  void callsOfAMemberThatWaitForItsOnlyConnectionAreAnswered(WebApplicationType type) {
    ConfigurableApplicationContext stock = cluster.start(type, Orders.class, "stock");
    Orders orders = stock.getBean(Orders.class);
    String path = type == WebApplicationType.SERVLET ? "/brief" : "/brief-reactive";
    HttpRequest.Builder call = post(stock, path).header(Addressee.HEADER, "of a member");
    CompletableFuture<List<Integer>> answers =
        CompletableFuture.supplyAsync(
            () -> Stream.generate(() -> send(call).join()).limit(10).toList(),
            Thread::startVirtualThread);
    await().atMost(Cluster.PATIENCE).until(() -> orders.begun.get() > 1);

    stock.close();

    assertThat(answers).succeedsWithin(Cluster.PATIENCE);
    assertThat(answers.join()).containsOnly(200);
  }

  @ParameterizedTest
  @EnumSource(names = {"SERVLET", "REACTIVE"})
  void neitherSteadyTrafficFromOutsideNorALongCallOfAMemberHoldsTheDrain(WebApplicationType type) {
    ConfigurableApplicationContext stock = cluster.start(type, Orders.class, "stock");
    Orders orders = stock.getBean(Orders.class);
    String path = type == WebApplicationType.SERVLET ? "/held" : "/held-reactive";
    CompletableFuture<Integer> answer =
        send(post(stock, path).header(Addressee.HEADER, "of a member"));
    await().atMost(Cluster.PATIENCE).until(() -> orders.begun.get() == 1);
    HttpRequest.Builder probe = post(stock, "/brief-reactive");
    Thread.startVirtualThread(() -> {
      while (!orders.drained.isDone()) {
        send(probe).exceptionally(refused -> 0).join();
      }
    });

    CompletableFuture<Void> closed = CompletableFuture.runAsync(stock::close);

    assertThat(orders.drained).succeedsWithin(SOON);
    orders.permits.release();
    assertThat(answer).succeedsWithin(Cluster.PATIENCE).isEqualTo(200);
    assertThat(closed).succeedsWithin(Cluster.PATIENCE);
  }

  private static HttpRequest.Builder post(ConfigurableApplicationContext stock, String path) {
    return HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + Cluster.webPort(stock) + path))
        .POST(HttpRequest.BodyPublishers.noBody());
  }

  private CompletableFuture<Integer> send(HttpRequest.Builder request) {
    return http.sendAsync(request.build(), HttpResponse.BodyHandlers.discarding())
        .thenApply(HttpResponse::statusCode);
  }

  private static void awaitQueue(ConfigurableApplicationContext stock, int size) {
    Orders orders = stock.getBean(Orders.class);
    await()
        .atMost(Cluster.PATIENCE)
        .until(() -> orders.begun.get() == 2 && queueSize(stock) == size);
  }

  private static int queueSize(ConfigurableApplicationContext stock) {
    return ((WebServerApplicationContext) stock).getWebServer() instanceof TomcatWebServer server
            && server.getTomcat().getConnector().getProtocolHandler().getExecutor()
                instanceof ThreadPoolExecutor threads
        ? threads.getQueue().size()
        : 0;
  }

  @RestController
  static class Orders {
    final Semaphore permits = new Semaphore(0);
    final AtomicInteger begun = new AtomicInteger();
    final CompletableFuture<Boolean> drained = new CompletableFuture<>();

    @PostMapping("/held")
    boolean held() throws InterruptedException {
      begun.incrementAndGet();
      return permits.tryAcquire(1, TimeUnit.MINUTES);
    }

    @PostMapping("/held-reactive")
    Mono<Long> heldReactive() {
      begun.incrementAndGet();
      return Mono.delay(Duration.ofMillis(10)).repeat().skipUntil(_ -> permits.tryAcquire()).next();
    }

    @PostMapping("/brief")
    void brief() {
      briefReactive().block();
    }

    /** Takes longer than the pause between two calls that ends the drain. */
    @PostMapping("/brief-reactive")
    Mono<Long> briefReactive() {
      begun.incrementAndGet();
      return Mono.delay(Duration.ofMillis(300));
    }

    @EventListener(ContextClosedEvent.class)
    void drained() {
      drained.complete(true);
    }
  }
}
