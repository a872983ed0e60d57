package io.gossip.spring.cluster;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import reactor.core.publisher.Mono;
import reactor.netty.DisposableServer;
import reactor.netty.http.server.HttpServer;

/**
 * Web servers that do not depend on an application. A server can continue to answer after the
 * application that offers it has gone, or refuse calls while the application is alive.
 */
final class Servers implements AutoCloseable {

  private final List<DisposableServer> servers = new ArrayList<>();

  /** Starts a server on any free port. It answers every call to {@code /who} with this text. */
  DisposableServer start(String answer) {
    return start(answer, 0, 200);
  }

  DisposableServer start(String answer, int port, int status) {
    DisposableServer server =
        HttpServer.create()
            .host("127.0.0.1")
            .port(port)
            .route(routes ->
                routes.get(
                    "/who",
                    (request, response) ->
                        response
                            .status(status)
                            .keepAlive(false) // so that a stop is noticed at once
                            .header("Content-Type", "text/plain")
                            .sendString(Mono.just(answer))))
            .bindNow();
    servers.add(server);
    return server;
  }

  /** Starts a server that reads the body of a call, and answers with one of its headers. */
  DisposableServer startEchoOf(String header) {
    DisposableServer server =
        HttpServer.create()
            .host("127.0.0.1")
            .handle((request, response) -> {
              Mono<String> value = Mono.just(request.requestHeaders().get(header, "none"));
              return request.receive().then().thenEmpty(response.sendString(value));
            })
            .bindNow();
    servers.add(server);
    return server;
  }

  /** Starts a server that accepts calls and never answers. */
  DisposableServer startWithoutAnswers(int port) {
    DisposableServer server =
        HttpServer.create()
            .host("127.0.0.1")
            .port(port)
            .handle((request, response) -> Mono.never())
            .bindNow();
    servers.add(server);
    return server;
  }

  static void stop(DisposableServer server) {
    server.disposeNow(Duration.ofSeconds(5));
  }

  /** The properties of an application that offers a server as its service. */
  static String[] offering(DisposableServer server) {
    return new String[] {"gossip.instance.port=" + server.port(), "gossip.instance.host=127.0.0.1"};
  }

  @Override
  public void close() {
    servers.forEach(DisposableServer::dispose);
  }
}
