package io.gossip.spring.loadbalancer.clients;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.spring.discovery.WebAddress;
import io.gossip.spring.loadbalancer.calls.Call;
import io.gossip.spring.loadbalancer.calls.CallTable;
import io.gossip.spring.loadbalancer.calls.Callee;
import io.gossip.spring.loadbalancer.calls.Rules;
import io.gossip.spring.loadbalancer.calls.ServiceCalls;
import io.gossip.spring.loadbalancer.portcheck.VanishedHost;
import java.io.IOException;
import java.net.ConnectException;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.reactivestreams.Publisher;
import org.springframework.aot.hint.RuntimeHints;
import org.springframework.aot.hint.predicate.RuntimeHintsPredicates;
import org.springframework.cloud.client.loadbalancer.LoadBalanced;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.http.client.reactive.ClientHttpConnector;
import org.springframework.http.client.reactive.ClientHttpRequest;
import org.springframework.mock.http.client.reactive.MockClientHttpRequest;
import org.springframework.web.reactive.function.BodyInserter;
import org.springframework.web.reactive.function.BodyInserters;
import org.springframework.web.reactive.function.client.ClientRequest;
import org.springframework.web.reactive.function.client.ExchangeFilterFunction;
import org.springframework.web.reactive.function.client.WebClient;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** POSTs that end with a refused connection, before or after they were written. */
class WebClientCallsTest {

  private static final ClientHttpConnector REFUSED =
      (method, url, writer) -> Mono.error(new ConnectException());
  private static final ClientHttpConnector REDIRECT_REFUSED =
      (method, url, writer) ->
          writer
              .apply(new MockClientHttpRequest(method, url))
              .then(Mono.error(new ConnectException()));

  /** It makes a new request, as one does that signs the body. */
  private static final ExchangeFilterFunction SIGNING =
      (request, next) ->
          next.exchange(
              ClientRequest.create(request.method(), request.url())
                  .body(BodyInserters.fromValue("signed"))
                  .build());

  private final Callee instance = VanishedHost.at(81);
  private final CallTable table = new CallTable(Rules.DEFAULT, () -> 0);
  private final ServiceCalls stock = table.of("stock");
  private final AtomicInteger attempts = new AtomicInteger();

  static Stream<BodyInserter<?, ? super ClientHttpRequest>> values() {
    return Stream.of(
        BodyInserters.empty(),
        BodyInserters.fromValue("apple"),
        BodyInserters.fromFormData("a", "b"));
  }

  static Stream<Publisher<String>> failingSources() {
    return Stream.of(
        Mono.error(new IOException()), Flux.just("app").concatWith(Mono.error(new IOException())));
  }

  @ParameterizedTest
  @MethodSource("values")
  void oneThatWasNeverWrittenIsSentAgain(BodyInserter<?, ? super ClientHttpRequest> body) {
    assertThat(attemptsOf(balanced(REFUSED).build(), body)).isEqualTo(2);
    assertThat(attemptsOf(balanced(REFUSED).filter(SIGNING).build(), body)).isEqualTo(2);
  }

  @ParameterizedTest
  @MethodSource("values")
  void oneThatWasWrittenIsNotWhateverFiltersFollow(
      BodyInserter<?, ? super ClientHttpRequest> body) {
    WebClient plain = balanced(REDIRECT_REFUSED).build();

    assertThat(attemptsOf(plain, body)).isOne();
    assertThat(attemptsOf(balanced(REDIRECT_REFUSED).filter(SIGNING).build(), body)).isOne();
    assertThat(attemptsOf(plain.mutate().filter(SIGNING).build(), body)).isOne();
  }

  @Test
  void aStreamIsSentAgainUnlessAFilterMayHaveReadIt() {
    var stream = BodyInserters.fromPublisher(Flux.just("apple"), String.class);

    assertThat(attemptsOf(balanced(REFUSED).build(), stream)).isEqualTo(2);
    assertThat(attemptsOf(balanced(REFUSED).filter(SIGNING).build(), stream)).isOne();
  }

  @Test
  void aClientWithoutTheLastFilterGivesNoProof() {
    WebClient byHand = WebClient.builder().clientConnector(REFUSED).filter(balancer()).build();

    assertThat(attemptsOf(byHand, BodyInserters.fromValue("apple"))).isOne();
  }

  @ParameterizedTest
  @MethodSource("failingSources")
  void aSourceThatFailsIsNoFailureOfTheInstance(Publisher<String> source) {
    attemptsOf(
        balanced(REDIRECT_REFUSED).build(), BodyInserters.fromPublisher(source, String.class));

    assertThat(table.called()).singleElement().matches(each -> each.failed() == 0);
  }

  @Test
  void aNativeImageHasTheProxies() {
    RuntimeHints hints = new RuntimeHints();

    new WebClientBuilders.Hints().registerHints(hints, getClass().getClassLoader());

    assertThat(hints)
        .matches(RuntimeHintsPredicates.proxies().forInterfaces(WebClient.class))
        .matches(RuntimeHintsPredicates.proxies().forInterfaces(WebClient.Builder.class));
  }

  private int attemptsOf(WebClient client, BodyInserter<?, ? super ClientHttpRequest> body) {
    stock.list(List.of(instance.identity(), new WebAddress("peer", 80).identity()));
    client
        .post()
        .uri("http://127.0.0.1:81")
        .body(body)
        .retrieve()
        .toBodilessEntity()
        .onErrorComplete()
        .block();
    return attempts.getAndSet(0);
  }

  private WebClient.Builder balanced(ClientHttpConnector connector) {
    try (var context = new AnnotationConfigApplicationContext()) {
      context
          .getBeanFactory()
          .addBeanPostProcessor(new WebClientBuilders(context.getBeanFactory()));
      context.register(Balanced.class);
      context.refresh();
      return context.getBean(WebClient.Builder.class).clientConnector(connector).filter(balancer());
    }
  }

  /** Returns a load balancer that always chooses the one instance. */
  private ExchangeFilterFunction balancer() {
    return WebClientCalls.watched((request, next) -> {
      attempts.incrementAndGet();
      Call call = stock.begin(instance, new Object());
      Objects.requireNonNull(Attempts.of(request.attributes()))
          .began(new Attempt(stock, call, null, new AttemptRules(true, true, null), failure -> {}));
      return next.exchange(request).doOnError(failure -> stock.end(call, Call.End.REFUSED, ""));
    });
  }

  static class Balanced {

    @Bean
    @LoadBalanced
    WebClient.Builder builder() {
      return WebClient.builder();
    }
  }
}
