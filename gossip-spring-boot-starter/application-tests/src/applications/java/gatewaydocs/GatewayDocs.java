package gatewaydocs;

import java.util.List;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.cloud.gateway.route.RouteDefinition;
import org.springframework.cloud.gateway.route.RouteDefinitionLocator;
import org.springframework.context.annotation.Bean;

/** A gateway that reads its routes while its beans are created, as for the pages of OpenAPI. */
@SpringBootApplication
public class GatewayDocs {

  public static void main(String[] args) {
    SpringApplication.run(GatewayDocs.class, args);
  }

  @Bean
  List<String> documented(RouteDefinitionLocator routes) {
    List<String> ids =
        routes.getRouteDefinitions().map(RouteDefinition::getId).collectList().block();
    System.out.println("Documented: " + ids);
    return ids;
  }
}
