package reactive;

import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.cloud.client.discovery.ReactiveDiscoveryClient;
import org.springframework.cloud.client.loadbalancer.LoadBalanced;
import org.springframework.context.annotation.Bean;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.reactive.function.client.WebClient;
import reactor.core.publisher.Mono;

/** An application with WebFlux that answers as {@code partner.Partner} does. */
@SpringBootApplication
public class Reactive {

  public static void main(String[] args) {
    SpringApplication.run(Reactive.class, args);
  }

  @Bean
  @LoadBalanced
  WebClient.Builder webClientBuilder() {
    return WebClient.builder();
  }

  @RestController
  static class Answers {

    private final String name;
    private final ReactiveDiscoveryClient discovery;
    private final WebClient client;

    Answers(
        @Value("${spring.application.name}") String name,
        ReactiveDiscoveryClient discovery,
        @LoadBalanced WebClient.Builder builder) {
      this.name = name;
      this.discovery = discovery;
      this.client = builder.build();
    }

    @GetMapping("/name")
    String name() {
      return name;
    }

    @GetMapping("/instances/{service}")
    Mono<String> instances(@PathVariable String service) {
      return discovery
          .getInstances(service)
          .map(instance -> instance.getHost() + ":" + instance.getPort())
          .collectSortedList()
          .map(addresses -> String.join(",", addresses));
    }

    @GetMapping("/call/{service}")
    Mono<String> call(@PathVariable String service) {
      return client.get().uri("http://" + service + "/name").retrieve().bodyToMono(String.class);
    }
  }
}
