package io.gossip.spring.loadbalancer.clients;

import io.gossip.spring.lane.Lane;
import io.gossip.spring.loadbalancer.calls.Call;
import io.gossip.spring.loadbalancer.clients.BlockingAttempts.Delivery;
import io.gossip.spring.support.beans.Declarations;
import java.util.concurrent.atomic.AtomicBoolean;
import org.aopalliance.intercept.MethodInterceptor;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.cloud.client.loadbalancer.BlockingLoadBalancerInterceptor;
import org.springframework.cloud.client.loadbalancer.LoadBalancerInterceptor;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpRequest;
import org.springframework.http.client.ClientHttpRequestExecution;
import org.springframework.http.client.ClientHttpRequestInterceptor;
import org.springframework.http.client.ClientHttpResponse;

/** Repeats and ends the calls of {@code RestClient} and {@code RestTemplate}. */
public final class RestClientCalls extends SpringCloudProxies {

  private static final Logger log = LoggerFactory.getLogger(RestClientCalls.class);
  private static final AtomicBoolean hasAdvised = new AtomicBoolean();

  /** Spring Cloud's usual interceptor, before an aspect or a test's spy can take its place. */
  private volatile @Nullable Object original;

  /** Creates the post-processor. */
  public RestClientCalls(Declarations declarations) {
    super(declarations);
  }

  @Override
  public Object postProcessBeforeInitialization(Object bean, String name) {
    if (bean.getClass() == LoadBalancerInterceptor.class) {
      original = bean;
    }
    return bean;
  }

  /** Nearly every application has this bean, and a generated class would delay its start. */
  @Override
  @SuppressWarnings("ReferenceEquality") // a spy is a copy with the same class
  protected @Nullable Object writtenProxy(Object bean) {
    return bean == original
        ? new WatchedLoadBalancerInterceptor(watched((LoadBalancerInterceptor) bean))
        : null;
  }

  @Override
  protected boolean isCandidate(Class<?> type) {
    return BlockingLoadBalancerInterceptor.class.isAssignableFrom(type);
  }

  @Override
  MethodInterceptor around(Object bean) {
    ClientHttpRequestInterceptor watched = watched((ClientHttpRequestInterceptor) bean);
    // The bean's own andThen and apply would call its intercept method without the proxy.
    return call -> {
      Object[] arguments = call.getArguments();
      return switch (call.getMethod().getName()) {
        case "intercept" ->
            watched.intercept(
                (HttpRequest) arguments[0],
                (byte[]) arguments[1],
                (ClientHttpRequestExecution) arguments[2]);
        case "andThen" -> watched.andThen((ClientHttpRequestInterceptor) arguments[0]);
        case "apply" -> watched.apply((ClientHttpRequestExecution) arguments[0]);
        default -> call.proceed();
      };
    };
  }

  static ClientHttpRequestInterceptor watched(ClientHttpRequestInterceptor balancing) {
    return (request, body, execution) -> {
      try (BlockingAttempts attempts = BlockingAttempts.open()) {
        String lane = Lane.current();
        if (lane != null && !request.getHeaders().containsHeader(Lane.HEADER)) {
          request.getHeaders().set(Lane.HEADER, lane);
        }
        HttpHeaders headers = HttpHeaders.copyOf(request.getHeaders());
        ClientHttpResponse response =
            attempts.send(
                request.getMethod().name(),
                () -> {
                  if (attempts.last() != null && !headers.equals(request.getHeaders())) {
                    request.getHeaders().clear(); // later interceptors add theirs again
                    request.getHeaders().addAll(headers);
                  }
                  return balancing.intercept(
                      request, body, new AddressedExecution(execution, attempts));
                },
                () -> isUnsent(attempts, request));
        return WatchedResponse.of(response, attempts.last());
      }
    };
  }

  private static boolean isUnsent(BlockingAttempts attempts, HttpRequest request) {
    Attempt last = attempts.last();
    if (attempts.delivery() == Delivery.UNSEEN
        && !Requests.isIdempotent(request.getMethod().name())
        && last != null
        && last.rules().repeatsUnsent()
        && last.call().end() == Call.End.REFUSED
        && !hasAdvised.getAndSet(true)) {
      log.info(
          "A {} to {} got no connection, and goes to no other instance, because the starter does"
              + " not see whether this client has sent it. To change that, let the @LoadBalanced"
              + " bean return RestClientBuilderConfigurer.configure(RestClient.builder())",
          request.getMethod(),
          last.service().name());
    }
    return attempts.delivery() == Delivery.UNSENT;
  }
}
