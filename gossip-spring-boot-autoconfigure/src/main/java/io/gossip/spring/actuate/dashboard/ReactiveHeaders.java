package io.gossip.spring.actuate.dashboard;

import java.util.function.Supplier;
import org.springframework.boot.actuate.endpoint.web.PathMappedEndpoints;
import org.springframework.web.reactive.HandlerMapping;
import org.springframework.web.server.ServerWebExchange;
import org.springframework.web.server.WebFilter;
import org.springframework.web.server.WebFilterChain;
import org.springframework.web.util.pattern.PathPattern;
import reactor.core.publisher.Mono;

/** Adds the headers of the dashboard to its responses in a WebFlux application. */
public final class ReactiveHeaders implements WebFilter {

  private final Paths paths;

  /**
   * Creates the filter.
   *
   * @param endpoints the paths of all endpoints; read late
   */
  public ReactiveHeaders(Supplier<PathMappedEndpoints> endpoints) {
    this.paths = new Paths(endpoints);
  }

  @Override
  public Mono<Void> filter(ServerWebExchange exchange, WebFilterChain chain) {
    exchange
        .getResponse()
        .beforeCommit(() -> {
          if (isDashboard(exchange)) {
            Headers.ALL.forEach(exchange.getResponse().getHeaders()::set);
          }
          return Mono.empty();
        });
    return chain.filter(exchange);
  }

  /**
   * Returns whether the request was mapped to the dashboard. The path of the request is not used,
   * because one path can be written in several ways.
   */
  private boolean isDashboard(ServerWebExchange exchange) {
    PathPattern pattern = exchange.getAttribute(HandlerMapping.BEST_MATCHING_PATTERN_ATTRIBUTE);
    return pattern != null && paths.isDashboardPattern(pattern.getPatternString());
  }
}
