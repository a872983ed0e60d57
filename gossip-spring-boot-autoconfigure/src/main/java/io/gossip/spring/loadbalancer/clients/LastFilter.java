package io.gossip.spring.loadbalancer.clients;

import org.springframework.web.reactive.function.client.ClientRequest;
import org.springframework.web.reactive.function.client.ClientResponse;
import org.springframework.web.reactive.function.client.ExchangeFilterFunction;
import org.springframework.web.reactive.function.client.ExchangeFunction;
import org.springframework.web.reactive.function.client.WebClient;
import reactor.core.publisher.Mono;

/**
 * Shows a {@link WebClientRequest} what the connector gets. An earlier filter could not know that,
 * because the next one may make a new request.
 */
final class LastFilter implements ExchangeFilterFunction {

  private static final LastFilter FILTER = new LastFilter();

  private LastFilter() {}

  /** Adds the filter to a builder that gets no further ones. */
  static WebClient.Builder addTo(WebClient.Builder builder) {
    return builder.filters(all -> {
      all.remove(FILTER);
      all.add(FILTER);
    });
  }

  @Override
  public Mono<ClientResponse> filter(ClientRequest request, ExchangeFunction connector) {
    return Mono.deferContextual(context ->
        connector.exchange(
            context.hasKey(WebClientRequest.class)
                ? context.get(WebClientRequest.class).watch(request)
                : request));
  }
}
