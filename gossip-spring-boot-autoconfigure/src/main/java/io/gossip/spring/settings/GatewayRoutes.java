package io.gossip.spring.settings;

import java.util.UUID;
import org.springframework.cloud.gateway.config.GatewayProperties;
import org.springframework.cloud.gateway.event.RefreshRoutesEvent;
import org.springframework.cloud.gateway.filter.factory.GatewayFilterFactory;
import org.springframework.cloud.gateway.handler.predicate.RoutePredicateFactory;
import org.springframework.cloud.gateway.route.RouteDefinition;
import org.springframework.cloud.gateway.route.RouteDefinitionRouteLocator;
import org.springframework.cloud.gateway.route.RouteLocator;
import org.springframework.cloud.gateway.support.ConfigurationService;
import org.springframework.context.ApplicationContext;
import reactor.core.publisher.Flux;

/**
 * Lets the routes of the reactive gateway follow its properties at once. By itself it does so only
 * at its next refresh, and only logs a wrong route, which then blocks the changes of all others.
 */
final class GatewayRoutes {
  static final String PROPERTIES = "org.springframework.cloud.gateway.config.GatewayProperties";

  private final ApplicationContext context;

  /** It leaves out the routes from other sources, whose failures are not those of a setting. */
  private final RouteLocator configured;

  GatewayRoutes(ApplicationContext context) {
    this.context = context;
    GatewayProperties properties = context.getBean(GatewayProperties.class);
    this.configured =
        new RouteDefinitionRouteLocator(
            () -> Flux.fromIterable(properties.getRoutes()).doOnNext(GatewayRoutes::giveId),
            context.getBeanProvider(RoutePredicateFactory.class).orderedStream().toList(),
            context.getBeanProvider(GatewayFilterFactory.class).orderedStream().toList(),
            properties,
            context.getBean(ConfigurationService.class));
  }

  /** Puts the routes in force, or throws why one cannot be built. */
  void refresh() {
    // Nothing waits here, but an event loop would refuse block().
    configured.getRoutes().then().toFuture().join();
    context.publishEvent(new RefreshRoutesEvent(this));
  }

  /** The gateway does the same, but on another thread. */
  private static void giveId(RouteDefinition route) {
    if (route.getId() == null) {
      route.setId(UUID.randomUUID().toString());
    }
  }
}
