package fluxgateway;

import common.CallsUnderWay;
import common.FolderRegistry;
import common.Members;
import java.net.URI;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.cloud.gateway.filter.GatewayFilter;
import org.springframework.cloud.gateway.filter.RouteToRequestUrlFilter;
import org.springframework.cloud.gateway.route.RouteLocator;
import org.springframework.cloud.gateway.route.builder.RouteLocatorBuilder;
import org.springframework.cloud.gateway.support.ServerWebExchangeUtils;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;

/** A reactive gateway to the service that the path names. */
@SpringBootApplication
@Import({CallsUnderWay.class, FolderRegistry.class, Members.class})
public class FluxGateway {

  public static void main(String[] args) {
    SpringApplication.run(FluxGateway.class, args);
  }

  @Bean
  RouteLocator routes(RouteLocatorBuilder builder) {
    GatewayFilter toService =
        (exchange, chain) -> {
          String service = ServerWebExchangeUtils.getUriTemplateVariables(exchange).get("service");
          exchange
              .getAttributes()
              .put(ServerWebExchangeUtils.GATEWAY_REQUEST_URL_ATTR, URI.create("lb://" + service));
          return chain.filter(exchange);
        };
    int order = RouteToRequestUrlFilter.ROUTE_TO_URL_FILTER_ORDER + 1;
    return builder
        .routes()
        .route(route ->
            route
                .path("/relay/gateway/{service}")
                .filters(all -> all.filter(toService, order))
                .uri("lb://any"))
        .route(route ->
            route
                .path("/retried/{service}")
                .filters(all -> all.retry(1).filter(toService, order))
                .uri("lb://any"))
        .route(route ->
            route
                .path("/with-own-status/{service}")
                .filters(all -> all.setStatus(299).filter(toService, order))
                .uri("lb://any"))
        .build();
  }
}
