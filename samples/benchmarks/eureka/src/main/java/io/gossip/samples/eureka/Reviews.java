package io.gossip.samples.eureka;

import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.cloud.client.loadbalancer.LoadBalancerInterceptor;
import org.springframework.context.annotation.Bean;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.client.RestClient;

/**
 * An application that never takes the starter. It calls the books and its own kind, and is called.
 * {@code reviews/pom.xml} builds it with Spring Boot 3.5.
 */
@SpringBootConfiguration
@EnableAutoConfiguration
@RestController
public class Reviews {
  private static final double RATE = 7.5;

  /**
   * Starts the application with the usual properties. It ends with the process that has started it.
   */
  @SuppressWarnings("FutureReturnValueIgnored") // nothing follows the halt
  public static void main(String[] args) {
    ProcessHandle.current()
        .parent()
        .ifPresent(parent -> parent.onExit().thenRun(() -> Runtime.getRuntime().halt(0)));
    new SpringApplicationBuilder(Reviews.class)
        .properties(
            "spring.application.name=reviews",
            "spring.main.banner-mode=off",
            "logging.level.root=error")
        .run(args);
  }

  @GetMapping("/reviews")
  String reviews() {
    return "Long";
  }

  @Bean
  Calls callsToBooks(LoadBalancerInterceptor byName, DiscoveryClient discovery) {
    return new Calls(
        "books", RestClient.builder().requestInterceptor(byName).build(), discovery, RATE);
  }

  @Bean
  Calls callsToReviews(LoadBalancerInterceptor byName, DiscoveryClient discovery) {
    return new Calls(
        "reviews", RestClient.builder().requestInterceptor(byName).build(), discovery, RATE);
  }
}
