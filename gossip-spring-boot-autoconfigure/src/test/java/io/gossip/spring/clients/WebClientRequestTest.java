package io.gossip.spring.clients;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.spring.calls.Call;
import io.gossip.spring.calls.CallTable;
import io.gossip.spring.calls.Rules;
import io.gossip.spring.calls.ServiceCalls;
import io.gossip.spring.portcheck.VanishedHost;
import java.io.IOException;
import java.net.URI;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.reactivestreams.Publisher;
import org.springframework.http.HttpMethod;
import org.springframework.http.client.reactive.ClientHttpRequest;
import org.springframework.mock.http.client.reactive.MockClientHttpRequest;
import org.springframework.web.reactive.function.BodyInserter;
import org.springframework.web.reactive.function.BodyInserters;
import org.springframework.web.reactive.function.client.ClientRequest;
import org.springframework.web.reactive.function.client.ExchangeStrategies;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

class WebClientRequestTest {

  private static final URI URL = URI.create("http://stock/orders");

  private final MockClientHttpRequest connector = new MockClientHttpRequest(HttpMethod.POST, URL);

  static Stream<Publisher<String>> failingSources() {
    return Stream.of(
        Mono.error(new IOException()), Flux.just("app").concatWith(Mono.error(new IOException())));
  }

  @Test
  void aPostIsUnsentUntilAConnectorReadsItsBody() {
    ClientRequest request = post(BodyInserters.fromValue("apple"));
    WebClientRequest written = new WebClientRequest(request);
    assertThat(written.canBeSentAgain()).isTrue();

    write(written.watch(request, null));

    assertThat(written.canBeSentAgain()).isFalse();
    assertThat(connector.getBodyAsString().block()).isEqualTo("apple");
  }

  @Test
  void aBodyThatALaterFilterReplacesProvesNothing() {
    ClientRequest request = post(BodyInserters.fromValue("apple"));
    WebClientRequest written = new WebClientRequest(request);

    write(
        ClientRequest.from(written.watch(request, null))
            .body(BodyInserters.fromValue("pear"))
            .build());

    assertThat(written.canBeSentAgain()).isFalse();
  }

  @Test
  void aLaterFilterCanStillAddFieldsToAForm() {
    ClientRequest request = post(BodyInserters.fromFormData("fruit", "apple"));

    assertThat(new WebClientRequest(request).watch(request, null).body()).isSameAs(request.body());
  }

  @ParameterizedTest
  @MethodSource("failingSources")
  void aSourceThatFailsIsNoFailureOfTheInstance(Publisher<String> source) {
    CallTable table = new CallTable(Rules.DEFAULT, () -> 0);
    ServiceCalls stock = table.of("stock");
    Call call = stock.begin(VanishedHost.at(81), this);
    ClientRequest request = post(BodyInserters.fromPublisher(source, String.class));
    Attempt attempt = new Attempt(stock, call, new AttemptRules(true, null), failure -> {});

    write(new WebClientRequest(request).watch(request, attempt));
    stock.end(call, Call.End.BROKEN, "as the load balancer then reports");

    assertThat(table.called()).singleElement().matches(each -> each.failed() == 0);
  }

  private void write(ClientRequest request) {
    request.writeTo(connector, ExchangeStrategies.withDefaults()).onErrorComplete().block();
  }

  private static ClientRequest post(BodyInserter<?, ? super ClientHttpRequest> body) {
    return ClientRequest.create(HttpMethod.POST, URL).body(body).build();
  }
}
