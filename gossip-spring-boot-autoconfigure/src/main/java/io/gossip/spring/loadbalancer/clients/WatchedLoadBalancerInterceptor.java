package io.gossip.spring.loadbalancer.clients;

import java.io.IOException;
import org.springframework.cloud.client.loadbalancer.LoadBalancerInterceptor;
import org.springframework.http.HttpRequest;
import org.springframework.http.client.ClientHttpRequestExecution;
import org.springframework.http.client.ClientHttpRequestInterceptor;
import org.springframework.http.client.ClientHttpResponse;

/**
 * Stands for Spring Cloud's interceptor, so that it can be injected by its class as before. The
 * class is not final, because a later post-processor may extend it.
 */
class WatchedLoadBalancerInterceptor extends LoadBalancerInterceptor {

  private final ClientHttpRequestInterceptor watched;

  @SuppressWarnings("NullAway") // only the method that is replaced here uses these arguments
  WatchedLoadBalancerInterceptor(ClientHttpRequestInterceptor watched) {
    super(null, null);
    this.watched = watched;
  }

  @Override
  public ClientHttpResponse intercept(
      HttpRequest request, byte[] body, ClientHttpRequestExecution execution) throws IOException {
    return watched.intercept(request, body, execution);
  }
}
