package io.gossip.spring.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.gossip.spring.Cluster;
import io.gossip.spring.loadbalancer.calls.CallTable;
import io.gossip.spring.loadbalancer.calls.CalledInstance;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.http.client.reactive.JdkClientHttpConnector;
import org.springframework.web.client.RestClient;
import org.springframework.web.client.RestTemplate;
import org.springframework.web.reactive.function.client.WebClient;
import reactor.core.publisher.Flux;
import reactor.netty.DisposableServer;
import reactor.netty.http.server.HttpServer;

/** The limits of repeats, with spring-retry on the class path. */
@Tag("slow")
@SuppressWarnings("removal") // RestTemplate, from Spring Framework 7.1 on
class UnsentCallsTest {

  private final Cluster cluster = new Cluster();
  private final List<RefusingPort> refusing = new ArrayList<>();
  private final DisposableServer echo =
      HttpServer.create()
          .host("127.0.0.1")
          .handle(
              (request, response) -> response.sendString(request.receive().aggregate().asString()))
          .bindNow();

  @AfterEach
  void stop() throws IOException {
    echo.dispose(); // first: closing a context stops the event loops of Reactor
    cluster.close();
    for (RefusingPort port : refusing) {
      port.close();
    }
  }

  @Test
  void aPostIsRepeatedThoughSpringRetryIsOnlyForGet() throws IOException {
    ConfigurableApplicationContext shop = shop(2, true);
    RestTemplate template = shop.getBean(RestTemplate.class);

    assertThat(
            Stream.generate(() -> template.postForObject("http://stock/", "apple", String.class))
                .limit(4))
        .containsOnly("apple");
    assertThat(shop.getBean(CallTable.class).repeated()).isEqualTo(2);
  }

  @Test
  void aHeaderThatALaterInterceptorAddsIsSentOnce() throws IOException {
    List<List<String>> sent = new ArrayList<>();
    RestClient client =
        shop(1, true)
            .getBean(RestClient.Builder.class)
            .requestInterceptor((request, body, execution) -> {
              request.getHeaders().add("Token", "secret");
              sent.add(List.copyOf(request.getHeaders().getOrEmpty("Token")));
              return execution.execute(request, body);
            })
            .build();
    for (int i = 0; i < 2; i++) {
      client.post().uri("http://stock/").body("apple").retrieve().toBodilessEntity();
    }

    assertThat(sent).hasSize(3).containsOnly(List.of("secret"));
  }

  @Test
  void repeatsDoNotMultiplyWithTheApplicationsRetries() throws IOException {
    ConfigurableApplicationContext shop =
        shop(
            20,
            false,
            "spring.cloud.loadbalancer.retry.enabled=true",
            "spring.cloud.loadbalancer.retry.max-retries-on-next-service-instance=2");
    for (Supplier<String> call : Shops.calls(shop).values()) {
      long before = attempts(shop);
      assertThat(catchThrowable(call::get)).isNotNull();
      assertThat(attempts(shop) - before).isEqualTo(3);
    }
  }

  @Test
  void aCallHasAtMostFiveAttemptsAndOneIfNoInstanceIsOpen() throws IOException {
    ConfigurableApplicationContext shop =
        shop(7, false, "spring.cloud.loadbalancer.retry.enabled=false");
    List<Long> attempts = new ArrayList<>();
    for (Supplier<String> call : Shops.calls(shop).values()) {
      long before = attempts(shop);
      assertThat(catchThrowable(call::get)).isNotNull();
      attempts.add(attempts(shop) - before);
    }
    assertThat(attempts).containsExactly(5L, 2L, 1L, 1L, 1L);
  }

  @Test
  void aStreamIsSentAgainOnlyIfTheConnectorCannotHaveBegunToReadIt() throws IOException {
    WebClient jdk = webClient().clientConnector(new JdkClientHttpConnector()).build();
    assertThat(failures(() -> post(jdk).body(Flux.just("apple"), String.class))).isOne();

    WebClient other = webClient().clientConnector(new JdkClientHttpConnector()).build();
    assertThat(failures(() -> post(other).bodyValue("apple"))).isZero();

    WebClient netty = webClient().build();
    assertThat(failures(() -> post(netty).body(Flux.just("apple"), String.class))).isZero();
  }

  private WebClient.Builder webClient() throws IOException {
    return shop(1, true).getBean(WebClient.Builder.class);
  }

  private static WebClient.RequestBodySpec post(WebClient client) {
    return client.post().uri("http://stock/");
  }

  private static long failures(Supplier<WebClient.RequestHeadersSpec<?>> request) {
    return Stream.generate(
            () -> request.get().retrieve().bodyToMono(String.class).onErrorReturn("failed").block())
        .limit(4)
        .filter(answer -> !"apple".equals(answer))
        .count();
  }

  private static long attempts(ConfigurableApplicationContext shop) {
    return shop.getBean(CallTable.class).called().stream().mapToLong(CalledInstance::calls).sum();
  }

  private ConfigurableApplicationContext shop(int closed, boolean withEcho, String... more)
      throws IOException {
    List<String> properties = new ArrayList<>(List.of(more));
    for (int i = 0; i < closed + (withEcho ? 1 : 0); i++) {
      int port = echo.port();
      if (i < closed) {
        refusing.add(new RefusingPort());
        port = refusing.get(refusing.size() - 1).number();
      }
      properties.add(
          "spring.cloud.discovery.client.simple.instances.stock["
              + i
              + "].uri=http://127.0.0.1:"
              + port);
    }
    return cluster.plain(Shops.Shop.class, "shop", properties.toArray(String[]::new));
  }
}
