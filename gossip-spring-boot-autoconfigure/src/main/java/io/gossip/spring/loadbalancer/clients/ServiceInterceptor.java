package io.gossip.spring.loadbalancer.clients;

import java.io.IOException;
import java.net.URI;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.springframework.beans.DirectFieldAccessor;
import org.springframework.http.HttpRequest;
import org.springframework.http.client.ClientHttpRequestExecution;
import org.springframework.http.client.ClientHttpRequestFactory;
import org.springframework.http.client.ClientHttpRequestInterceptor;
import org.springframework.http.client.ClientHttpResponse;
import org.springframework.http.client.InterceptingClientHttpRequestFactory;
import org.springframework.web.client.RestClient;

/** Sends the requests to services through the load balancer, and all others to their hosts. */
record ServiceInterceptor(ClientHttpRequestInterceptor balancer, Predicate<URI> isService)
    implements ClientHttpRequestInterceptor {

  private static final String INTERCEPTORS = "interceptors";
  private static final String FACTORY = "requestFactory";

  @Override
  public ClientHttpResponse intercept(
      HttpRequest request, byte[] body, ClientHttpRequestExecution next) throws IOException {
    return isService.test(request.getURI())
        ? balancer.intercept(request, body, next)
        : next.execute(request, body);
  }

  /**
   * Watches the request factory of a client, and lets it decide if the client has no other
   * interceptor, so that uploads to fixed hosts are streamed. A client with a list of interceptors,
   * even an empty one, holds each body in memory. The builder has no method that removes the list
   * or returns the factory.
   */
  static void moveIntoRequestFactory(
      RestClient.Builder client, UnaryOperator<ClientHttpRequestFactory> watching) {
    DirectFieldAccessor fields = new DirectFieldAccessor(client);
    if (!(fields.isReadableProperty(FACTORY)
        && fields.getPropertyValue(FACTORY) instanceof ClientHttpRequestFactory direct)) {
      return;
    }
    ClientHttpRequestFactory watched = watching.apply(direct);
    if (fields.isWritableProperty(INTERCEPTORS)
        && fields.getPropertyValue(INTERCEPTORS) instanceof List<?> all
        && all.size() == 1
        && all.get(0) instanceof ServiceInterceptor only) {
      fields.setPropertyValue(INTERCEPTORS, null);
      client.requestFactory(only.around(watched));
    } else {
      client.requestFactory(watched);
    }
  }

  private ClientHttpRequestFactory around(ClientHttpRequestFactory direct) {
    var balanced = new InterceptingClientHttpRequestFactory(direct, List.of(balancer));
    return (url, method) -> (isService.test(url) ? balanced : direct).createRequest(url, method);
  }
}
