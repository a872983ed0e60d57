package io.gossip.spring.clients;

import org.jspecify.annotations.Nullable;
import org.springframework.cloud.gateway.filter.GatewayFilterChain;
import org.springframework.cloud.gateway.filter.GlobalFilter;
import org.springframework.cloud.gateway.filter.NettyWriteResponseFilter;
import org.springframework.core.Ordered;
import org.springframework.web.server.ServerWebExchange;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;

/**
 * Ends an answer that the reactive Spring Cloud Gateway passes on, such as a stream of events, when
 * its instance is lost. The gateway copies the body after {@link GatewayCalls} has ended.
 */
public final class GatewayAnswers implements GlobalFilter, Ordered {

  private static final String ATTRIBUTE = GatewayAnswers.class.getName();

  /** The attempts that have answered. With the filter Retry there may be several. */
  private record Answered(Sinks.Many<Attempt> attempts) {}

  /** Creates the filter. */
  public GatewayAnswers() {}

  /** Watches the instance of the attempt that has begun to answer. */
  static void watch(ServerWebExchange exchange, @Nullable Attempt attempt) {
    if (attempt != null && exchange.getAttribute(ATTRIBUTE) instanceof Answered answered) {
      answered.attempts.tryEmitNext(attempt);
    }
  }

  @Override
  public int getOrder() {
    return NettyWriteResponseFilter.WRITE_RESPONSE_FILTER_ORDER - 1;
  }

  @Override
  public Mono<Void> filter(ServerWebExchange exchange, GatewayFilterChain chain) {
    Answered answered = new Answered(Sinks.many().replay().latest());
    exchange.getAttributes().put(ATTRIBUTE, answered);
    return chain
        .filter(exchange)
        .takeUntilOther(
            answered
                .attempts
                .asFlux()
                .switchMap(
                    attempt -> ReactiveAttempts.duringBody(attempt, GatewayLostCalls::badGateway)));
  }
}
