package io.gossip.spring.clients;

import io.gossip.spring.beans.Declarations;
import java.io.IOException;
import org.aopalliance.intercept.MethodInterceptor;
import org.springframework.cloud.client.loadbalancer.BlockingLoadBalancerInterceptor;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpRequest;
import org.springframework.http.client.ClientHttpRequestExecution;
import org.springframework.http.client.ClientHttpRequestInterceptor;
import org.springframework.http.client.ClientHttpResponse;

/** Repeats and ends the calls of {@code RestClient} and {@code RestTemplate}. */
public final class RestClientCalls extends SpringCloudProxies {

  /** Creates the post-processor, which does nothing unless it is needed. */
  public RestClientCalls(Declarations declarations, boolean isNeeded) {
    super(declarations, isNeeded);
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
        HttpHeaders headers = HttpHeaders.copyOf(request.getHeaders());
        ClientHttpResponse response =
            attempts.send(
                () -> {
                  if (attempts.last() != null && !headers.equals(request.getHeaders())) {
                    request.getHeaders().clear(); // later interceptors add theirs again
                    request.getHeaders().addAll(headers);
                  }
                  return balancing.intercept(request, body, execution);
                });
        if (attempts.wasInterrupted()) {
          throwIfUnreadable(response, attempts);
        }
        return WatchedResponse.of(response, request.getMethod(), attempts.last());
      }
    };
  }

  /** {@code HttpURLConnection} waits when the status is read. Spring Cloud hides that failure. */
  private static void throwIfUnreadable(ClientHttpResponse response, BlockingAttempts attempts)
      throws IOException {
    try {
      response.getStatusCode();
    } catch (IOException e) {
      response.close();
      attempts.throwIfLost(e);
    }
  }
}
