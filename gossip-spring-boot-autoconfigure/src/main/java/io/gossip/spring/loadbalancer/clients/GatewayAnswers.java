package io.gossip.spring.loadbalancer.clients;

import org.jspecify.annotations.Nullable;
import org.reactivestreams.Publisher;
import org.springframework.cloud.gateway.filter.GatewayFilterChain;
import org.springframework.cloud.gateway.filter.GlobalFilter;
import org.springframework.cloud.gateway.filter.NettyWriteResponseFilter;
import org.springframework.core.Ordered;
import org.springframework.core.io.buffer.DataBuffer;
import org.springframework.http.server.reactive.ServerHttpResponse;
import org.springframework.http.server.reactive.ServerHttpResponseDecorator;
import org.springframework.web.server.ServerWebExchange;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;

/**
 * Ends an answer that the reactive Spring Cloud Gateway passes on, such as a stream of events, when
 * it waits for a lost instance. The gateway copies the body after {@link GatewayCalls} has ended.
 * This applies to each route, because a later filter may send any of them to a service.
 */
public final class GatewayAnswers implements GlobalFilter, Ordered {

  private static final String ATTRIBUTE = GatewayAnswers.class.getName();

  /** The answer to the browser, which shows whether the gateway waits for the instance. */
  private static final class Answer extends ServerHttpResponseDecorator {

    /** One for each attempt that has answered. With the filter Retry there may be several. */
    final Sinks.Many<ReactiveWait> waits = Sinks.many().replay().latest();

    private volatile @Nullable ReactiveWait last;

    Answer(ServerHttpResponse response) {
      super(response);
    }

    void comesFrom(Attempt attempt) {
      ReactiveWait wait = new ReactiveWait(attempt);
      last = wait;
      waits.tryEmitNext(wait);
    }

    @Override
    public Mono<Void> writeWith(Publisher<? extends DataBuffer> body) {
      return super.writeWith(watched(body));
    }

    @Override
    public Mono<Void> writeAndFlushWith(Publisher<? extends Publisher<? extends DataBuffer>> body) {
      return super.writeAndFlushWith(watched(body));
    }

    private <T> Publisher<T> watched(Publisher<T> body) {
      ReactiveWait wait = last;
      return wait == null ? body : AwaitedFlux.inFormOf(body, wait.forBody(body));
    }
  }

  /** Gives later filters the response of the server again: {@code SetStatus} needs its class. */
  public static final class Undecorating implements GlobalFilter, Ordered {

    /** Creates the filter. */
    public Undecorating() {}

    @Override
    public int getOrder() {
      return NettyWriteResponseFilter.WRITE_RESPONSE_FILTER_ORDER + 1;
    }

    @Override
    public Mono<Void> filter(ServerWebExchange exchange, GatewayFilterChain chain) {
      return chain.filter(
          exchange.getResponse() instanceof Answer answer
              ? exchange.mutate().response(answer.getDelegate()).build()
              : exchange);
    }
  }

  /** Creates the filter. */
  public GatewayAnswers() {}

  /** Watches the instance of the attempt that has begun to answer. */
  static void watch(ServerWebExchange exchange, @Nullable Attempt attempt) {
    if (attempt != null && exchange.getAttribute(ATTRIBUTE) instanceof Answer answer) {
      answer.comesFrom(attempt);
    }
  }

  @Override
  public int getOrder() {
    return NettyWriteResponseFilter.WRITE_RESPONSE_FILTER_ORDER - 1;
  }

  @Override
  public Mono<Void> filter(ServerWebExchange exchange, GatewayFilterChain chain) {
    Answer answer = new Answer(exchange.getResponse());
    exchange.getAttributes().put(ATTRIBUTE, answer);
    Flux<Void> lost =
        answer.waits.asFlux().switchMap(wait -> wait.duringBody(GatewayLostCalls::badGateway));
    return chain.filter(exchange.mutate().response(answer).build()).takeUntilOther(lost);
  }
}
