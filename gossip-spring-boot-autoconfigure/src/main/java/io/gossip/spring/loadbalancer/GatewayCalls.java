package io.gossip.spring.loadbalancer;

import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.loadbalancer.Response;
import org.springframework.web.server.ServerWebExchange;
import org.springframework.web.server.WebFilter;
import org.springframework.web.server.WebFilterChain;
import reactor.core.publisher.Mono;

/**
 * Reports calls of Spring Cloud Gateway that were cancelled because the browser closed its
 * connection, or because a circuit breaker answered in their place. The gateway reports neither, so
 * the end of each exchange is reported here. The instance that should have answered did not cause
 * this.
 */
public final class GatewayCalls implements WebFilter {

  /** Attribute in which the gateway keeps the chosen instance. */
  static final String CHOICE =
      "org.springframework.cloud.gateway.support.ServerWebExchangeUtils"
          + ".gatewayLoadBalancerResponse";

  private final Consumer<@Nullable Response<ServiceInstance>> cancelled;

  /** Creates a filter that reports the instances of cancelled calls. */
  public GatewayCalls(Consumer<@Nullable Response<ServiceInstance>> cancelled) {
    this.cancelled = cancelled;
  }

  @Override
  public Mono<Void> filter(ServerWebExchange exchange, WebFilterChain chain) {
    return chain
        .filter(exchange)
        .doFinally(
            signal -> cancelled.accept(exchange.<Response<ServiceInstance>>getAttribute(CHOICE)));
  }
}
