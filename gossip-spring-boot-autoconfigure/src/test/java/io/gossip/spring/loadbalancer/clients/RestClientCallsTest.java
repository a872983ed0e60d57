package io.gossip.spring.loadbalancer.clients;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.awaitility.Awaitility.await;

import io.gossip.spring.diagnostics.InstanceLostException;
import io.gossip.spring.discovery.WebAddress;
import io.gossip.spring.loadbalancer.calls.Call;
import io.gossip.spring.loadbalancer.calls.CallTable;
import io.gossip.spring.loadbalancer.calls.Callee;
import io.gossip.spring.loadbalancer.calls.Rules;
import io.gossip.spring.loadbalancer.calls.ServiceCalls;
import io.gossip.spring.loadbalancer.portcheck.VanishedHost;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.http.HttpMethod;
import org.springframework.http.client.ClientHttpRequest;
import org.springframework.http.client.ClientHttpRequestFactory;
import org.springframework.http.client.ClientHttpRequestInterceptor;
import org.springframework.http.client.ClientHttpResponse;
import org.springframework.http.client.InterceptingClientHttpRequestFactory;
import org.springframework.http.client.JdkClientHttpRequestFactory;
import org.springframework.http.client.ReactorClientHttpRequestFactory;
import org.springframework.http.client.SimpleClientHttpRequestFactory;
import reactor.netty.http.client.HttpClient;

/** Real clients, with an interceptor of the application between them and the load balancer. */
class RestClientCallsTest {

  private static final String START = "HTTP/1.1 200 OK\r\nContent-Length: 5\r\n\r\napp";

  private final VanishedHost host = new VanishedHost();
  private final ServerSocket server = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
  private final Callee instance = VanishedHost.at(server.getLocalPort());
  private final ServiceCalls stock = new CallTable(Rules.DEFAULT, System::nanoTime).of("stock");
  private final AtomicInteger attempts = new AtomicInteger();

  /** The flag of the calling thread, each time that the application has looked. */
  private final List<Boolean> flags = new CopyOnWriteArrayList<>();

  private final ClientHttpRequestInterceptor audit =
      (request, body, next) -> {
        try {
          return next.execute(request, body);
        } finally {
          flags.add(Thread.currentThread().isInterrupted());
        }
      };

  private Thread caller = Thread.currentThread();

  RestClientCallsTest() throws IOException {
    stock.list(List.of(instance.identity(), new WebAddress("peer", 80).identity()));
  }

  static Stream<ClientHttpRequestFactory> endable() {
    return Stream.of(new JdkClientHttpRequestFactory(), new ReactorClientHttpRequestFactory());
  }

  static Stream<ClientHttpRequestFactory> all() {
    return Stream.concat(endable(), Stream.of(new SimpleClientHttpRequestFactory()));
  }

  @AfterEach
  void stop() throws IOException {
    server.close();
  }

  @ParameterizedTest
  @MethodSource("endable")
  void aLostCallEndsAndTheApplicationSeesNoInterrupt(ClientHttpRequestFactory library)
      throws IOException {
    FutureTask<?> call = inThread(() -> post(library, audit));
    try (Socket _ = accept("")) {
      assertEnds(call);
    }
    assertThat(flags).containsExactly(false, false);
  }

  @ParameterizedTest
  @MethodSource("endable")
  void soDoesOneWhoseInterceptorReadsTheBody(ClientHttpRequestFactory library) throws IOException {
    ClientHttpRequestInterceptor logging =
        (request, body, next) -> {
          ClientHttpResponse response = audit.intercept(request, body, next);
          try {
            response.getBody().readAllBytes();
          } finally {
            flags.add(Thread.currentThread().isInterrupted());
          }
          return response;
        };
    FutureTask<?> call = inThread(() -> post(library, logging));
    try (Socket _ = accept(START)) {
      await().until(() -> flags.size() == 1);
      assertEnds(call);
    }
    assertThat(flags).containsExactly(false, false, false);
  }

  @ParameterizedTest
  @MethodSource("endable")
  void closingAnAnswerDoesNotWaitForEverForItsRest(ClientHttpRequestFactory library)
      throws Exception {
    FutureTask<ClientHttpResponse> call = inThread(() -> post(library, audit));
    try (Socket _ = accept(START)) {
      ClientHttpResponse response = call.get();
      FutureTask<?> closing =
          inThread(() -> {
            response.close();
            return true;
          });
      silenceUntilDone(closing);
    }
    assertThat(flags).containsOnly(false);
  }

  @ParameterizedTest
  @MethodSource("endable")
  void aSlowReaderGetsWhatHasArrived(ClientHttpRequestFactory library) throws Exception {
    FutureTask<ClientHttpResponse> call = inThread(() -> post(library, audit));
    try (Socket _ = accept(START + "le");
        ClientHttpResponse response = call.get()) {
      assertThat(response.getBody().readNBytes(2)).asString(US_ASCII).isEqualTo("ap");
      host.staySilent();
      assertThat(response.getBody()).asString(US_ASCII).isEqualTo("ple");
    }
  }

  @Test
  void aClientThatIgnoresInterruptsGetsNoneAndKeepsThatOfTheApplication() throws Exception {
    FutureTask<?> call =
        inThread(() -> post(new SimpleClientHttpRequestFactory(), audit).getStatusCode());
    try (Socket connection = accept("")) {
      host.staySilent();
      assertThat(caller.isInterrupted()).isFalse();
      caller.interrupt();
      connection.getOutputStream().write((START + "le").getBytes(US_ASCII));
      call.get();
    }
    assertThat(flags).endsWith(true);
    assertThat(host.lost.ended()).isZero();
  }

  @ParameterizedTest
  @MethodSource("all")
  void aRefusedPostIsSentAgain(ClientHttpRequestFactory library) throws IOException {
    server.close();

    assertThatExceptionOfType(ConnectException.class).isThrownBy(() -> post(library, audit));

    assertThat(attempts).hasValue(2);
  }

  @ParameterizedTest
  @MethodSource("all")
  void unlessAnInterceptorHasSentItBefore(ClientHttpRequestFactory library) throws IOException {
    ClientHttpRequestInterceptor twice =
        (request, body, next) -> {
          try (ClientHttpResponse first = next.execute(request, body)) {
            assertThat(first.getStatusCode().value()).isEqualTo(500);
          }
          await().until(server::isClosed);
          return next.execute(request, body);
        };
    FutureTask<?> call = inThread(() -> post(library, twice));
    try (Socket _ =
        accept("HTTP/1.1 500 Error\r\nConnection: close\r\nContent-Length: 0\r\n\r\n")) {
      server.close();
      assertThatExceptionOfType(ExecutionException.class)
          .isThrownBy(call::get)
          .withCauseInstanceOf(ConnectException.class);
    }
    assertThat(attempts).hasValue(1);
  }

  @Test
  void norIfItsHeadersWereAnsweredBeforeAThreadHadTimeForItsBody() throws IOException {
    ReactorClientHttpRequestFactory busy =
        new ReactorClientHttpRequestFactory(
            HttpClient.create().followRedirect((request, response) -> true));
    busy.setExecutor(task -> {});
    FutureTask<?> call = inThread(() -> post(busy, audit));
    try (Socket connection = server.accept()) {
      assertThat(connection.getInputStream().read()).isEqualTo('P');
      server.close();
      String redirect =
          "HTTP/1.1 303 See Other\r\nLocation: /receipt\r\nConnection: close\r\nContent-Length: 0\r\n\r\n";
      connection.getOutputStream().write(redirect.getBytes(US_ASCII));
      assertThatExceptionOfType(ExecutionException.class)
          .isThrownBy(call::get)
          .withCauseInstanceOf(ConnectException.class);
    }
    assertThat(attempts).hasValue(1);
  }

  private void assertEnds(FutureTask<?> call) {
    silenceUntilDone(call);
    assertThatExceptionOfType(ExecutionException.class)
        .isThrownBy(call::get)
        .withCauseInstanceOf(InstanceLostException.class)
        .withMessageContaining("instance a of stock");
  }

  private void silenceUntilDone(FutureTask<?> call) {
    await()
        .until(() -> {
          host.staySilent();
          return call.isDone();
        });
  }

  private <T> FutureTask<T> inThread(Callable<T> call) {
    FutureTask<T> task =
        new FutureTask<>(() -> {
          try {
            return call.call();
          } finally {
            flags.add(Thread.currentThread().isInterrupted());
          }
        });
    caller = new Thread(task);
    caller.start();
    return task;
  }

  /** Reads a request, and sends this much of the answer. */
  private Socket accept(String answer) throws IOException {
    Socket connection = server.accept();
    BufferedReader request =
        new BufferedReader(new InputStreamReader(connection.getInputStream(), US_ASCII));
    assertThat(request.lines().takeWhile(line -> !line.equals("order"))).isNotEmpty();
    connection.getOutputStream().write(answer.getBytes(US_ASCII));
    return connection;
  }

  private ClientHttpResponse post(
      ClientHttpRequestFactory library, ClientHttpRequestInterceptor own) throws IOException {
    ClientHttpRequest request =
        new InterceptingClientHttpRequestFactory(
                WatchedRequestFactory.of(library),
                List.of(RestClientCalls.watched(balancer()), own))
            .createRequest(URI.create("http://127.0.0.1:" + instance.port()), HttpMethod.POST);
    request.getBody().write("order\n".getBytes(US_ASCII));
    return request.execute();
  }

  /** Returns a load balancer that always chooses the one instance. */
  private ClientHttpRequestInterceptor balancer() {
    return (request, body, next) -> {
      attempts.incrementAndGet();
      Call call = stock.begin(instance, new Object());
      Objects.requireNonNull(BlockingAttempts.current())
          .began(
              new Attempt(
                  stock, call, null, new AttemptRules(true, true, host.lost), failure -> {}));
      try {
        return next.execute(request, body);
      } catch (ConnectException e) {
        stock.end(call, Call.End.REFUSED, "");
        throw e;
      }
    };
  }
}
