package io.gossip.spring.loadbalancer.clients;

import static org.springframework.cloud.gateway.support.ServerWebExchangeUtils.CLIENT_RESPONSE_ATTR;
import static org.springframework.cloud.gateway.support.ServerWebExchangeUtils.GATEWAY_REQUEST_URL_ATTR;

import io.gossip.spring.addressee.Addressee;
import java.net.URI;
import org.springframework.cloud.gateway.filter.GatewayFilterChain;
import org.springframework.cloud.gateway.filter.GlobalFilter;
import org.springframework.core.Ordered;
import org.springframework.web.server.ServerWebExchange;
import reactor.core.publisher.Mono;
import reactor.netty.http.client.HttpClientResponse;

/**
 * Names the addressee in a call of the reactive Spring Cloud Gateway, and notices a refusal. It
 * comes right before the filters that send, when the URL is final.
 */
public final class GatewayAddressees implements GlobalFilter, Ordered {

  /** Creates the filter. */
  public GatewayAddressees() {}

  @Override
  public int getOrder() {
    return LOWEST_PRECEDENCE - 2;
  }

  @Override
  public Mono<Void> filter(ServerWebExchange exchange, GatewayFilterChain chain) {
    Attempts attempts = exchange.getAttribute(Attempts.ATTRIBUTE);
    Attempt attempt = attempts == null ? null : attempts.last();
    URI url = exchange.getAttribute(GATEWAY_REQUEST_URL_ATTR);
    if (attempt == null || url == null) {
      return chain.filter(exchange);
    }
    String header = attempt.headerFor(url);
    if (header == null) {
      return chain.filter(exchange);
    }
    return chain
        .filter(
            exchange
                .mutate()
                .request(request -> request.headers(all -> all.set(Addressee.HEADER, header)))
                .build())
        .doOnSuccess(nothing -> {
          if (exchange.getAttribute(CLIENT_RESPONSE_ATTR) instanceof HttpClientResponse answer
              && answer.status().code() == Addressee.STATUS) {
            String mark = answer.responseHeaders().get(Addressee.REFUSED);
            attempt.checkRefusal(mark, exchange.getRequest().getMethod().name(), url);
          }
        });
  }
}
