package mvcgateway;

import common.CallsUnderWay;
import common.FolderRegistry;
import common.Members;
import java.net.URI;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.loadbalancer.LoadBalancerUriTools;
import org.springframework.cloud.gateway.server.mvc.filter.LoadBalancerFilterFunctions;
import org.springframework.cloud.gateway.server.mvc.filter.RetryFilterFunctions;
import org.springframework.cloud.gateway.server.mvc.handler.GatewayRouterFunctions;
import org.springframework.cloud.gateway.server.mvc.handler.HandlerFunctions;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.web.servlet.function.HandlerFilterFunction;
import org.springframework.web.servlet.function.RequestPredicates;
import org.springframework.web.servlet.function.RouterFunction;
import org.springframework.web.servlet.function.ServerResponse;

/** A gateway for Web MVC to the service that the path names. */
@SpringBootApplication
@Import({CallsUnderWay.class, FolderRegistry.class, Members.class})
public class MvcGateway {

  public static void main(String[] args) {
    SpringApplication.run(MvcGateway.class, args);
  }

  @Bean
  RouterFunction<ServerResponse> routes() {
    HandlerFilterFunction<ServerResponse, ServerResponse> toService =
        (request, next) ->
            LoadBalancerFilterFunctions.lb(request.pathVariable("service")).filter(request, next);
    return GatewayRouterFunctions.route("any")
        .route(RequestPredicates.path("/relay/mvc-gateway/{service}"), HandlerFunctions.http())
        .filter(toService)
        .build()
        .and(
            GatewayRouterFunctions.route("retried")
                .GET("/retried/{service}", HandlerFunctions.http())
                .filter(RetryFilterFunctions.retry(2))
                .filter(toService)
                .build());
  }

  /** Holds one call after the choice of its instance, until {@code /go-on} is called. */
  @Bean
  RouterFunction<ServerResponse> heldAfterTheChoice() {
    CompletableFuture<Boolean> goesOn = new CompletableFuture<>();
    BiFunction<ServiceInstance, URI, URI> hold =
        (instance, uri) -> {
          System.out.println("Holding a call to " + instance.getServiceId());
          goesOn.orTimeout(2, TimeUnit.MINUTES).join();
          return LoadBalancerUriTools.reconstructURI(instance, uri);
        };
    return GatewayRouterFunctions.route("held")
        .POST("/relay/held/{service}", HandlerFunctions.http())
        .filter((request, next) ->
            LoadBalancerFilterFunctions.lb(request.pathVariable("service"), hold)
                .filter(request, next))
        .build()
        .andRoute(
            RequestPredicates.GET("/go-on"),
            _ -> ServerResponse.ok().body("" + goesOn.complete(true)));
  }
}
