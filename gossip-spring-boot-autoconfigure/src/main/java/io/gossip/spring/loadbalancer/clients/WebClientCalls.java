package io.gossip.spring.loadbalancer.clients;

import io.gossip.spring.addressee.Addressee;
import io.gossip.spring.diagnostics.InstanceLostException;
import io.gossip.spring.lane.Lane;
import io.gossip.spring.support.beans.Declarations;
import org.aopalliance.intercept.MethodInterceptor;
import org.jspecify.annotations.Nullable;
import org.springframework.cloud.client.loadbalancer.reactive.DeferringLoadBalancerExchangeFilterFunction;
import org.springframework.cloud.client.loadbalancer.reactive.LoadBalancedExchangeFilterFunction;
import org.springframework.core.io.buffer.DataBuffer;
import org.springframework.http.HttpMethod;
import org.springframework.web.reactive.function.client.ClientRequest;
import org.springframework.web.reactive.function.client.ClientResponse;
import org.springframework.web.reactive.function.client.ExchangeFilterFunction;
import org.springframework.web.reactive.function.client.ExchangeFunction;
import org.springframework.web.reactive.function.client.WebClientRequestException;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.util.context.ContextView;

/**
 * Repeats and ends the calls of {@code WebClient}, and reports those that are cancelled. A filter
 * of the application stays as it is: {@code @LoadBalanced} clients reach it through Spring Cloud's
 * deferring filter.
 */
public final class WebClientCalls extends SpringCloudProxies {

  /** Creates the post-processor. */
  public WebClientCalls(Declarations declarations) {
    super(declarations);
  }

  @Override
  protected boolean isCandidate(Class<?> type) {
    return LoadBalancedExchangeFilterFunction.class.isAssignableFrom(type)
        || DeferringLoadBalancerExchangeFilterFunction.class.isAssignableFrom(type);
  }

  @Override
  MethodInterceptor around(Object bean) {
    ExchangeFilterFunction watched = watched((ExchangeFilterFunction) bean);
    // The bean's own andThen and apply would call its filter method without the proxy.
    return call -> {
      Object[] arguments = call.getArguments();
      return switch (call.getMethod().getName()) {
        case "filter" ->
            watched.filter((ClientRequest) arguments[0], (ExchangeFunction) arguments[1]);
        case "andThen" -> watched.andThen((ExchangeFilterFunction) arguments[0]);
        case "apply" -> watched.apply((ExchangeFunction) arguments[0]);
        default -> call.proceed();
      };
    };
  }

  static ExchangeFilterFunction watched(ExchangeFilterFunction balancing) {
    return (request, next) ->
        request.attributes().containsKey(Attempts.ATTRIBUTE)
            ? balancing.filter(request, next) // the deferring filter watches it already
            : Mono.deferContextual(context -> send(balancing, request, next, context));
  }

  private static Mono<ClientResponse> send(
      ExchangeFilterFunction balancing,
      ClientRequest request,
      ExchangeFunction next,
      ContextView caller) {
    ReactiveAttempts attempts = new ReactiveAttempts();
    ClientRequest.Builder marking =
        ClientRequest.from(request).attribute(Attempts.ATTRIBUTE, attempts);
    String lane = caller.getOrDefault(Lane.KEY, Lane.current());
    if (lane != null && !request.headers().containsHeader(Lane.HEADER)) {
      marking.header(Lane.HEADER, lane);
    }
    caller
        .getOrEmpty(Requests.OBSERVATION)
        .ifPresent(span -> marking.attribute(Requests.OBSERVATION, span));
    ClientRequest marked = marking.build();
    String method = request.method().name();
    WebClientRequest written = new WebClientRequest(request, attempts);
    ExchangeFunction ending =
        sent ->
            attempts.endedWhenLost(
                exchangeAddressed(next, sent, attempts.last())
                    .contextWrite(context -> context.put(WebClientRequest.class, written)),
                lost -> failure(sent, lost));
    return attempts
        .send(
            method,
            Mono.defer(() -> balancing.filter(marked, ending))
                .flatMap(response ->
                    attempts.wasMisdirected()
                            && written.isValue()
                            && attempts.retries(method, Sent.NEVER)
                        ? response
                            .releaseBody()
                            .onErrorComplete()
                            .then(Mono.error(ReactiveAttempts::grantedAfterRefusal))
                        : Mono.just(response)),
            written::sent)
        .onErrorMap(NoRetry.class, hidden -> hidden.failure)
        .map(response -> watchBody(response, attempts.last()));
  }

  private static Mono<ClientResponse> exchangeAddressed(
      ExchangeFunction next, ClientRequest request, @Nullable Attempt attempt) {
    String header = attempt == null ? null : attempt.headerFor(request.url());
    if (attempt == null || header == null) {
      return next.exchange(request);
    }
    return next.exchange(
            ClientRequest.from(request).headers(all -> all.set(Addressee.HEADER, header)).build())
        .doOnNext(response -> {
          if (response.statusCode().value() == Addressee.STATUS) {
            String mark = response.headers().asHttpHeaders().getFirst(Addressee.REFUSED);
            attempt.checkRefusal(mark, request.method().name(), request.url());
          }
        });
  }

  private static RuntimeException failure(ClientRequest request, InstanceLostException lost) {
    WebClientRequestException failure =
        new WebClientRequestException(lost, request.method(), request.url(), request.headers());
    return HttpMethod.GET.equals(request.method()) ? failure : new NoRetry(failure);
  }

  private static ClientResponse watchBody(ClientResponse response, @Nullable Attempt attempt) {
    if (attempt == null
        || !attempt.watchesBody()
        || !response.getClass().getSimpleName().equals("DefaultClientResponse")) {
      return response;
    }
    return response
        .mutate()
        .body(body ->
            Flux.defer(() -> {
              ReactiveWait wait = new ReactiveWait(attempt);
              return wait.<DataBuffer>forBody(body.doOnError(attempt.bodyFailures()))
                  .takeUntilOther(wait.duringBody(lost -> lost));
            }))
        .build();
  }

  /**
   * Takes a failure past Spring Cloud's reactive retry, which repeats a request of any method if it
   * finds an {@code IOException} among the causes.
   */
  private static final class NoRetry extends RuntimeException {
    private static final long serialVersionUID = 1;

    final WebClientRequestException failure;

    NoRetry(WebClientRequestException failure) {
      super(failure.getMessage());
      this.failure = failure;
    }
  }
}
