package io.gossip.spring.loadbalancer.clients;

import java.util.concurrent.CancellationException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;
import reactor.netty.http.client.HttpClient;
import reactor.util.context.ContextView;

/**
 * The connection of one attempt of the reactive Spring Cloud Gateway. It knows whether the attempt
 * still waits for it, and reports an answer that breaks off. The gateway's client finds it in
 * Reactor's context. Thread-safe.
 */
public final class GatewayConnection {

  private final Consumer<Throwable> bodyFailures;
  private boolean wasAskedFor;
  private boolean wasUsed;
  private boolean isGivenUp;

  GatewayConnection(@Nullable Attempt attempt) {
    bodyFailures = attempt == null ? failure -> {} : attempt.bodyFailures();
  }

  /** Returns a client that reports to the object in the context of a call. */
  public static HttpClient reporting(HttpClient client) {
    return client
        .mapConnect(connecting ->
            Mono.deferContextual(context -> {
              of(context).ask();
              return context.hasKey(WebSocketHandshake.class)
                  ? context.get(WebSocketHandshake.class).watch(connecting)
                  : connecting;
            }))
        .doOnRequest((request, connection) -> of(request.currentContextView()).use())
        .doOnResponseError(
            (response, failure) -> of(response.currentContextView()).bodyFailures.accept(failure));
  }

  /** Returns whether the request is certain not to be sent, neither so far nor later. */
  synchronized boolean giveUp() {
    isGivenUp = wasAskedFor && !wasUsed;
    return isGivenUp;
  }

  private static GatewayConnection of(ContextView context) {
    return context
        .<GatewayConnection>getOrEmpty(GatewayConnection.class)
        .orElseGet(() -> new GatewayConnection(null));
  }

  private synchronized void ask() {
    wasAskedFor = true;
  }

  private synchronized void use() {
    if (isGivenUp) {
      throw new CancellationException("The call has gone to another instance");
    }
    wasUsed = true;
  }
}
