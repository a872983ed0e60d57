package io.gossip.spring.loadbalancer.clients;

import io.gossip.spring.diagnostics.InstanceLostException;
import io.gossip.spring.loadbalancer.calls.Call;
import org.springframework.cloud.gateway.filter.GatewayFilterChain;
import org.springframework.cloud.gateway.filter.GlobalFilter;
import org.springframework.cloud.gateway.filter.ReactiveLoadBalancerClientFilter;
import org.springframework.core.Ordered;
import org.springframework.http.HttpStatus;
import org.springframework.web.server.ResponseStatusException;
import org.springframework.web.server.ServerWebExchange;
import reactor.core.publisher.Mono;

/**
 * Ends a call of the reactive Spring Cloud Gateway whose instance is lost before it answers. One
 * that still waits for a connection counts as refused, so {@link GatewayCalls} repeats it.
 */
public final class GatewayLostCalls implements GlobalFilter, Ordered {

  /** Creates the filter. */
  public GatewayLostCalls() {}

  @Override
  public int getOrder() {
    return ReactiveLoadBalancerClientFilter.LOAD_BALANCER_CLIENT_FILTER_ORDER + 1;
  }

  @Override
  public Mono<Void> filter(ServerWebExchange exchange, GatewayFilterChain chain) {
    if (!(exchange.getAttribute(Attempts.ATTRIBUTE) instanceof ReactiveAttempts attempts)) {
      return chain.filter(exchange);
    }
    Attempt attempt = attempts.last();
    GatewayConnection connection = new GatewayConnection(attempt);
    return attempts.endedWhenLost(
        chain
            .filter(exchange)
            .contextWrite(context -> context.put(GatewayConnection.class, connection)),
        lost -> {
          if (attempt != null && connection.giveUp()) {
            attempt.service().end(attempt.call(), Call.End.REFUSED, "no connection");
          }
          return badGateway(lost);
        });
  }

  static ResponseStatusException badGateway(InstanceLostException lost) {
    return new ResponseStatusException(HttpStatus.BAD_GATEWAY, lost.getMessage(), lost);
  }
}
