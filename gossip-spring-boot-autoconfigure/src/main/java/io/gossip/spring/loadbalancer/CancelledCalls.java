package io.gossip.spring.loadbalancer;

import io.gossip.spring.beans.Declarations;
import io.gossip.spring.beans.ProxyingPostProcessor;
import org.aopalliance.intercept.MethodInterceptor;
import org.jspecify.annotations.Nullable;
import org.springframework.cloud.client.loadbalancer.reactive.DeferringLoadBalancerExchangeFilterFunction;
import org.springframework.cloud.client.loadbalancer.reactive.LoadBalancedExchangeFilterFunction;
import org.springframework.web.reactive.function.client.ClientRequest;
import org.springframework.web.reactive.function.client.ExchangeFilterFunction;
import org.springframework.web.reactive.function.client.ExchangeFunction;

/**
 * Notices when a call of a {@code WebClient} is cancelled, which the load balancer does not report.
 * It watches the filters that Spring Cloud declares. A filter of the application stays as it is:
 * {@code @LoadBalanced} clients reach it through Spring Cloud's deferring filter.
 */
public final class CancelledCalls extends ProxyingPostProcessor {

  private final Declarations declarations;

  /** Creates the post-processor. */
  public CancelledCalls(Declarations declarations) {
    this.declarations = declarations;
  }

  @Override
  protected boolean isCandidate(Class<?> type) {
    return LoadBalancedExchangeFilterFunction.class.isAssignableFrom(type)
        || DeferringLoadBalancerExchangeFilterFunction.class.isAssignableFrom(type);
  }

  @Override
  protected @Nullable MethodInterceptor interceptor(Object bean, String name) {
    if (!declarations.isSpringClouds(name)) {
      return null;
    }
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

  @Override
  protected Object withoutSubclass(Object bean, String name, MethodInterceptor interceptor) {
    return bean; // the table of calls forgets a call whose end is not reported
  }

  /** Returns a filter that reports when a call through this one is cancelled. */
  static ExchangeFilterFunction watched(ExchangeFilterFunction filter) {
    return (request, next) -> {
      if (request.attributes().containsKey(Cancellation.ATTRIBUTE)) {
        return filter.filter(request, next); // the deferring filter watches it already
      }
      Cancellation cancellation = new Cancellation();
      return filter
          .filter(
              ClientRequest.from(request).attribute(Cancellation.ATTRIBUTE, cancellation).build(),
              next)
          .doOnTerminate(cancellation::callEnded)
          .doOnCancel(cancellation::callCancelled);
    };
  }
}
