package io.gossip.spring.loadbalancer.clients;

import io.gossip.spring.loadbalancer.calls.Call;
import io.gossip.spring.loadbalancer.portcheck.PortProbe;
import java.net.URI;
import org.springframework.cloud.gateway.filter.GatewayFilterChain;
import org.springframework.cloud.gateway.filter.GlobalFilter;
import org.springframework.cloud.gateway.filter.ReactiveLoadBalancerClientFilter;
import org.springframework.cloud.gateway.support.ServerWebExchangeUtils;
import org.springframework.core.Ordered;
import org.springframework.web.server.ServerWebExchange;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/**
 * Tries the port of the instance that was chosen for a WebSocket, and has its handshake watched.
 * The reactive Spring Cloud Gateway accepts the browser's handshake before it connects, so a
 * refusal would come too late for a repeat.
 */
public final class GatewayWebSockets implements GlobalFilter, Ordered {

  private static final String REFUSED = "no connection (refused by its host)";

  /** Creates the filter. */
  public GatewayWebSockets() {}

  @Override
  public int getOrder() {
    return ReactiveLoadBalancerClientFilter.LOAD_BALANCER_CLIENT_FILTER_ORDER + 1;
  }

  @Override
  public Mono<Void> filter(ServerWebExchange exchange, GatewayFilterChain chain) {
    if (!"websocket".equalsIgnoreCase(exchange.getRequest().getHeaders().getUpgrade())
        || !(exchange.getAttribute(Attempts.ATTRIBUTE) instanceof ReactiveAttempts attempts)) {
      return chain.filter(exchange);
    }
    Attempt attempt = attempts.last();
    URI url = exchange.getAttribute(ServerWebExchangeUtils.GATEWAY_REQUEST_URL_ATTR);
    if (attempt == null || !attempt.goesTo(url)) {
      return chain.filter(exchange);
    }
    Mono<Void> sending =
        Mono.defer(() -> chain.filter(exchange))
            .contextWrite(context ->
                context.put(WebSocketHandshake.class, new WebSocketHandshake(attempts, attempt)));
    if (!attempt.rules().repeatsUnsent()) {
      return sending;
    }
    return Mono.fromCallable(() -> PortProbe.isRefused(attempt.call().callee()))
        .subscribeOn(Schedulers.boundedElastic())
        .flatMap(isRefused -> {
          if (isRefused) {
            attempt.service().end(attempt.call(), Call.End.REFUSED, REFUSED);
          }
          // The last attempt goes on in any case: a proxy may reach the instance.
          return isRefused && attempts.retries(exchange.getRequest().getMethod().name(), Sent.NEVER)
              ? Mono.error(new ReactiveAttempts.GrantedRepeat(REFUSED))
              : sending;
        });
  }
}
