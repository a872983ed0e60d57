package io.gossip.spring.loadbalancer.clients;

import static org.springframework.cloud.gateway.support.ServerWebExchangeUtils.GATEWAY_LOADBALANCER_RESPONSE_ATTR;
import static org.springframework.cloud.gateway.support.ServerWebExchangeUtils.GATEWAY_REQUEST_URL_ATTR;
import static org.springframework.cloud.gateway.support.ServerWebExchangeUtils.GATEWAY_SCHEME_PREFIX_ATTR;

import java.net.URI;
import org.springframework.cloud.gateway.filter.GatewayFilterChain;
import org.springframework.cloud.gateway.filter.GlobalFilter;
import org.springframework.cloud.gateway.filter.ReactiveLoadBalancerClientFilter;
import org.springframework.cloud.gateway.support.ServerWebExchangeUtils;
import org.springframework.core.Ordered;
import org.springframework.core.io.buffer.DataBuffer;
import org.springframework.http.server.reactive.ServerHttpRequest;
import org.springframework.http.server.reactive.ServerHttpRequestDecorator;
import org.springframework.web.server.ServerWebExchange;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * Repeats the calls of the reactive Spring Cloud Gateway, and reports those that are cancelled:
 * because the browser has closed its connection, or a circuit breaker has answered.
 */
public final class GatewayCalls implements GlobalFilter, Ordered {

  /** Creates the filter. */
  public GatewayCalls() {}

  @Override
  public int getOrder() {
    return ReactiveLoadBalancerClientFilter.LOAD_BALANCER_CLIENT_FILTER_ORDER - 1;
  }

  @Override
  public Mono<Void> filter(ServerWebExchange exchange, GatewayFilterChain chain) {
    URI url = exchange.getAttribute(GATEWAY_REQUEST_URL_ATTR);
    if (url == null
        || !("lb".equals(url.getScheme())
            || "lb".equals(exchange.getAttribute(GATEWAY_SCHEME_PREFIX_ATTR)))) {
      return chain.filter(exchange);
    }
    ReactiveAttempts attempts = new ReactiveAttempts();
    if (exchange.getAttributes().put(Attempts.ATTRIBUTE, attempts) instanceof Attempts former) {
      Retries.note(exchange.getAttributes(), former.last());
    }
    BrowserRequest request = new BrowserRequest(exchange.getRequest(), attempts);
    ServerWebExchange watched = exchange.mutate().request(request).build();
    Mono<Void> call =
        Mono.defer(() -> {
          // The answer to an earlier attempt must not count as that to this one.
          exchange.getAttributes().remove(ServerWebExchangeUtils.CLIENT_RESPONSE_ATTR);
          if (attempts.last() != null) {
            ServerWebExchangeUtils.removeAlreadyRouted(exchange);
            exchange.getAttributes().remove(GATEWAY_LOADBALANCER_RESPONSE_ATTR);
            exchange.getAttributes().put(GATEWAY_REQUEST_URL_ATTR, url);
          }
          return chain
              .filter(watched)
              .then(Mono.defer(() -> repeatIfRefused(exchange, request, attempts)));
        });
    return attempts
        .send(
            request.getMethod().name(),
            call,
            () -> exchange.getResponse().isCommitted() ? Sent.FOR_GOOD : request.sent())
        .doOnSuccess(nothing -> GatewayAnswers.watch(exchange, attempts.last()));
  }

  private static Mono<Void> repeatIfRefused(
      ServerWebExchange exchange, BrowserRequest request, Attempts attempts) {
    if (attempts.wasMisdirected()
        && request.wasEmpty
        && !exchange.getResponse().isCommitted()
        && attempts.retries(request.getMethod().name(), Sent.NEVER)) {
      ServerWebExchangeUtils.reset(exchange);
      exchange.getResponse().setStatusCode(null);
      return Mono.error(ReactiveAttempts.grantedAfterRefusal());
    }
    return Mono.empty();
  }

  /** The request of the browser, which shows what has become of its body. */
  private static final class BrowserRequest extends ServerHttpRequestDecorator {
    private final Attempts attempts;
    volatile boolean wasRead;
    volatile boolean wasEmpty;

    BrowserRequest(ServerHttpRequest request, Attempts attempts) {
      super(request);
      this.attempts = attempts;
    }

    Sent sent() {
      if (!wasRead) {
        return Sent.NEVER;
      }
      return wasEmpty ? Sent.PERHAPS : Sent.FOR_GOOD;
    }

    @Override
    public Flux<DataBuffer> getBody() {
      Flux<DataBuffer> body =
          super.getBody()
              .doOnSubscribe(subscription -> wasRead = true)
              .switchIfEmpty(Mono.fromRunnable(() -> wasEmpty = true));
      return Flux.defer(() -> wasEmpty ? Flux.empty() : Uploads.watched(body, attempts.last()));
    }
  }
}
