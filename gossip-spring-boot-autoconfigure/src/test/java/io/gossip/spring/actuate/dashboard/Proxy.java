package io.gossip.spring.actuate.dashboard;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.gossip.spring.Cluster;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import org.springframework.context.ConfigurableApplicationContext;

/** A reverse proxy that serves an application below the prefix /ops/shop, and can hang. */
final class Proxy implements AutoCloseable {

  private static final String PREFIX = "/ops/shop";

  volatile boolean hangs;

  private final HttpClient client = HttpClient.newHttpClient();
  private final HttpServer server;

  Proxy(ConfigurableApplicationContext application) throws IOException {
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext(
        PREFIX + "/",
        exchange -> {
          if (!hangs) {
            forward(
                exchange,
                Cluster.management(
                    application, exchange.getRequestURI().toString().substring(PREFIX.length())));
          }
        });
    server.start();
  }

  URI uri(String path) {
    return URI.create("http://127.0.0.1:" + server.getAddress().getPort() + PREFIX + path);
  }

  private void forward(HttpExchange exchange, URI target) throws IOException {
    HttpRequest request =
        HttpRequest.newBuilder(target)
            .header("Accept", exchange.getRequestHeaders().getFirst("Accept"))
            .build();
    HttpResponse<byte[]> response = client.sendAsync(request, BodyHandlers.ofByteArray()).join();
    try (exchange) {
      exchange
          .getResponseHeaders()
          .put("Content-Type", response.headers().allValues("Content-Type"));
      exchange.sendResponseHeaders(response.statusCode(), 0);
      exchange.getResponseBody().write(response.body());
    }
  }

  @Override
  public void close() {
    server.stop(0);
    client.shutdownNow();
  }
}
