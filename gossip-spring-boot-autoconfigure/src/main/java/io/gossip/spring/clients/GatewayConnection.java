package io.gossip.spring.clients;

import java.util.concurrent.CancellationException;
import reactor.core.publisher.Mono;
import reactor.netty.http.client.HttpClient;
import reactor.util.context.ContextView;

/**
 * Knows whether an attempt of the reactive Spring Cloud Gateway still waits for its connection. The
 * gateway's client finds it in Reactor's context. Thread-safe.
 */
public final class GatewayConnection {

  private boolean wasAskedFor;
  private boolean wasUsed;
  private boolean isGivenUp;

  GatewayConnection() {}

  /** Returns a client that reports to the object in the context of a call. */
  public static HttpClient reporting(HttpClient client) {
    return client
        .mapConnect(
            connecting ->
                Mono.deferContextual(
                    context -> {
                      of(context).ask();
                      return connecting;
                    }))
        .doOnRequest((request, connection) -> of(request.currentContextView()).use());
  }

  /** Returns whether the request is certain not to be sent, neither so far nor later. */
  synchronized boolean giveUp() {
    isGivenUp = wasAskedFor && !wasUsed;
    return isGivenUp;
  }

  private static GatewayConnection of(ContextView context) {
    return context
        .<GatewayConnection>getOrEmpty(GatewayConnection.class)
        .orElseGet(GatewayConnection::new);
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
