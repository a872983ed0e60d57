package io.gossip.spring.loadbalancer.clients;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import feign.Client;
import feign.Request;
import feign.Response;
import io.gossip.spring.loadbalancer.calls.CallTable;
import io.gossip.spring.loadbalancer.calls.Callee;
import io.gossip.spring.loadbalancer.calls.Rules;
import io.gossip.spring.loadbalancer.calls.ServiceCalls;
import io.gossip.spring.service.Members;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.http.HttpMethod;
import org.springframework.http.client.BufferingClientHttpRequestFactory;
import org.springframework.http.client.ClientHttpRequestFactory;
import org.springframework.http.client.ClientHttpResponse;
import org.springframework.http.client.SimpleClientHttpRequestFactory;

/** Answers that name a length of five bytes, as {@code HttpURLConnection} reads them. */
@ParameterizedClass
@CsvSource({
  "GET, 200, app, true",
  "GET, 200, '', true",
  "GET, 200, apple, false",
  "HEAD, 200, '', false",
  "GET, 204, '', false",
  "GET, 304, '', false"
})
record ShortBodyTest(String method, int status, String body, boolean isBroken) {

  @Test
  void aRestTemplatesBodyIsReadAsBeforeAndReportedIfItIsShort() throws IOException {
    assertSameOutcomeAndReport(new SimpleClientHttpRequestFactory(), r -> text(r.getBody()));
  }

  @Test
  void soIsOneThatIsBuffered() throws IOException {
    assertSameOutcomeAndReport(
        new BufferingClientHttpRequestFactory(new SimpleClientHttpRequestFactory()),
        response -> "bytes: " + response.getBody().available());
  }

  @Test
  void soIsFeigns() throws IOException {
    Reading<Response> reading = response -> text(response.body().asInputStream());
    List<Throwable> failures = new ArrayList<>();
    try (ServerSocket first = answerOnce();
        ServerSocket second = answerOnce();
        Response plain = callWithFeign(uri(first));
        Response watched =
            (Response) WatchedFeignBody.addTo(callWithFeign(uri(second)), attempt(failures))) {
      assertThat(reading.outcome(watched)).isEqualTo(reading.outcome(plain));
    }
    assertThat(!failures.isEmpty()).isEqualTo(isBroken);
  }

  private void assertSameOutcomeAndReport(
      ClientHttpRequestFactory client, Reading<ClientHttpResponse> reading) throws IOException {
    List<Throwable> failures = new ArrayList<>();
    HttpMethod verb = HttpMethod.valueOf(method);
    try (ServerSocket first = answerOnce();
        ServerSocket second = answerOnce();
        ClientHttpResponse plain = client.createRequest(uri(first), verb).execute();
        ClientHttpResponse watched =
            WatchedResponse.of(
                client.createRequest(uri(second), verb).execute(), attempt(failures))) {
      assertThat(reading.outcome(watched)).isEqualTo(reading.outcome(plain));
    }
    assertThat(!failures.isEmpty()).isEqualTo(isBroken);
  }

  private static String text(InputStream body) throws IOException {
    return new String(body.readNBytes(1), US_ASCII) + new String(body.readAllBytes(), US_ASCII);
  }

  /** What an application does with an answer. */
  private interface Reading<T> {

    String read(T response) throws IOException;

    default String outcome(T response) {
      try {
        return read(response);
      } catch (IOException e) {
        return e.toString();
      }
    }
  }

  @SuppressWarnings("deprecation") // Spring Cloud's default
  private Response callWithFeign(URI uri) throws IOException {
    Request request =
        Request.create(
            Request.HttpMethod.valueOf(method), uri.toString(), Map.of(), null, US_ASCII, null);
    return new Client.Default(null, null).execute(request, new Request.Options());
  }

  private static Attempt attempt(List<Throwable> failures) {
    ServiceCalls stock = new CallTable(Rules.DEFAULT, () -> 0).of("stock");
    Callee callee = new Callee(Members.serving("a", "stock", 81).identity(), "stock", "a", 81);
    return new Attempt(
        stock,
        stock.begin(callee, callee),
        null,
        new AttemptRules(true, true, null),
        failures::add);
  }

  private static URI uri(ServerSocket server) {
    return URI.create("http://127.0.0.1:" + server.getLocalPort());
  }

  private ServerSocket answerOnce() throws IOException {
    ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
    CompletableFuture<?> _ = CompletableFuture.runAsync(() -> answer(server));
    return server;
  }

  private void answer(ServerSocket server) {
    try (Socket caller = server.accept()) {
      BufferedReader request =
          new BufferedReader(new InputStreamReader(caller.getInputStream(), US_ASCII));
      assertThat(request.lines().takeWhile(line -> !line.isEmpty())).isNotEmpty();
      String answer =
          "HTTP/1.1 " + status + " OK\r\nConnection: close\r\nContent-Length: 5\r\n\r\n" + body;
      caller.getOutputStream().write(answer.getBytes(US_ASCII));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
