package io.gossip.spring.loadbalancer.clients;

import java.io.IOException;
import java.net.URI;
import java.util.Set;
import org.springframework.http.HttpMethod;
import org.springframework.http.StreamingHttpOutputMessage;
import org.springframework.http.client.AbstractClientHttpRequestFactoryWrapper;
import org.springframework.http.client.ClientHttpRequest;
import org.springframework.http.client.ClientHttpRequestFactory;
import org.springframework.http.client.JdkClientHttpRequestFactory;
import org.springframework.http.client.JettyClientHttpRequestFactory;
import org.springframework.http.client.ReactorClientHttpRequestFactory;

/**
 * The request factory of a load-balanced client. It lies below all interceptors, so it sees what
 * the HTTP client itself does. Outside a load-balanced call it changes nothing.
 */
final class WatchedRequestFactory extends AbstractClientHttpRequestFactoryWrapper {

  /**
   * Those whose wait for an answer ends with an interrupt, and whose wait for its body ends when
   * that is closed. A subclass may run code of the application.
   */
  private static final Set<Class<?>> CAN_BE_ENDED =
      Set.of(
          JdkClientHttpRequestFactory.class,
          JettyClientHttpRequestFactory.class,
          ReactorClientHttpRequestFactory.class);

  private final boolean canBeEnded;

  private WatchedRequestFactory(ClientHttpRequestFactory factory) {
    super(factory);
    canBeEnded = CAN_BE_ENDED.contains(factory.getClass());
  }

  static ClientHttpRequestFactory of(ClientHttpRequestFactory factory) {
    return factory instanceof WatchedRequestFactory ? factory : new WatchedRequestFactory(factory);
  }

  @Override
  protected ClientHttpRequest createRequest(
      URI uri, HttpMethod method, ClientHttpRequestFactory factory) throws IOException {
    ClientHttpRequest request = factory.createRequest(uri, method);
    BlockingAttempts attempts = BlockingAttempts.current();
    Attempt attempt = attempts == null ? null : attempts.last();
    if (attempts == null || attempt == null) {
      return request;
    }
    if (attempt.goesTo(uri) && request instanceof StreamingHttpOutputMessage) {
      boolean sendsHeadersFirst = factory instanceof ReactorClientHttpRequestFactory;
      return new WatchedRequest(request, attempts, canBeEnded ? attempt : null, sendsHeadersFirst);
    }
    if (!Requests.isSafe(method.name())) {
      attempts.noteRequest(/* isUnsent= */ false);
    }
    return request;
  }
}
