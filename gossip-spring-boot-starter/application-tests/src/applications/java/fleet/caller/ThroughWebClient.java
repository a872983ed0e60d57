package fleet.caller;

import fleet.Client;
import java.io.IOException;
import java.time.Duration;
import org.springframework.web.reactive.function.client.WebClient;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Calls with a {@code WebClient}. */
record ThroughWebClient(WebClient client) implements Client {

  @Override
  public void post(String path) {
    send(client.post().uri("http://stock" + path).bodyValue("apple"));
  }

  @Override
  public void put(String path) {
    send(client.put().uri("http://stock" + path).bodyValue("2"));
  }

  @Override
  public long get(String path, long millisPerLine) {
    return client
        .get()
        .uri("http://stock" + path)
        .retrieve()
        .bodyToFlux(String.class)
        .concatMap(line -> Mono.delay(Duration.ofMillis(millisPerLine)))
        .count()
        .block();
  }

  @Override
  public void breakOffUpload(String path) {
    Flux<String> body =
        Flux.just("app")
            .concatWith(Mono.delay(Duration.ofMillis(200)).then(Mono.error(new IOException())));
    send(client.post().uri("http://stock" + path).body(body, String.class));
  }

  private static void send(WebClient.RequestHeadersSpec<?> request) {
    request.retrieve().bodyToMono(String.class).block();
  }
}
