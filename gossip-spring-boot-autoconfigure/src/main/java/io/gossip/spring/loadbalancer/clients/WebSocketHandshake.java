package io.gossip.spring.loadbalancer.clients;

import io.gossip.spring.loadbalancer.calls.Call;
import io.netty.handler.codec.http.websocketx.WebSocketClientHandshakeException;
import reactor.core.publisher.Mono;

/**
 * Ends an attempt of the reactive gateway when its instance has answered the handshake. The load
 * balancer sees only the gateway's own handshake with the browser, which always succeeds.
 */
record WebSocketHandshake(Attempts attempts, Attempt attempt) {

  <T> Mono<T> watch(Mono<T> handshake) {
    attempts.becomeWebSocket();
    return handshake
        .doOnSuccess(connection -> end(Call.End.ANSWERED, ""))
        .doOnError(this::failed)
        .doOnCancel(attempt::abandon);
  }

  private void failed(Throwable failure) {
    if (failure instanceof WebSocketClientHandshakeException refusal
        && refusal.response() != null) {
      int status = refusal.response().status().code();
      end(Call.End.ofStatus(status), "status " + status);
    } else {
      end(Call.End.BROKEN, failure.getClass().getSimpleName());
    }
  }

  private void end(Call.End end, String error) {
    attempt.service().end(attempt.call(), end, error);
  }
}
