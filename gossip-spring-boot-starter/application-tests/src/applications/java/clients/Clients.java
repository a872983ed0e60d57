package clients;

import io.gossip.spring.message.ClusterMessage;
import io.gossip.spring.message.ClusterMessages;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.cloud.client.loadbalancer.LoadBalanced;
import org.springframework.context.annotation.Bean;
import org.springframework.context.event.EventListener;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.client.RestClient;
import org.springframework.web.client.RestTemplate;
import org.springframework.web.reactive.function.client.WebClient;
import org.springframework.web.service.annotation.GetExchange;
import org.springframework.web.service.registry.ImportHttpServices;

/** Calls the service {@code stock} with each of Spring's clients, and exchanges a message. */
@SpringBootApplication
@ImportHttpServices(group = "stock", types = Clients.ByName.class)
@ImportHttpServices(group = "fixed", types = Clients.ByUrl.class)
@ImportHttpServices(group = "balanced", types = Clients.ByBalancedUrl.class)
public class Clients {

  interface ByName {
    @GetExchange("/name")
    String name();
  }

  interface ByUrl {
    @GetExchange("/name")
    String name();
  }

  interface ByBalancedUrl {
    @GetExchange("/name")
    String name();
  }

  @ClusterMessage("greeting")
  record Greeting(String sender) {}

  public static void main(String[] args) {
    SpringApplication.run(Clients.class, args);
  }

  @Bean
  @LoadBalanced
  RestClient.Builder restClientBuilder() {
    return RestClient.builder();
  }

  @Bean
  @LoadBalanced
  RestTemplate restTemplate() {
    return new RestTemplate();
  }

  @Bean
  @LoadBalanced
  WebClient.Builder webClientBuilder() {
    return WebClient.builder();
  }

  @EventListener
  void greeted(Greeting greeting) {
    System.out.println("greeted by " + greeting.sender());
  }

  @RestController
  record Answers(
      @Value("${spring.application.name}") String service,
      RestClient.Builder restClient,
      RestTemplate restTemplate,
      WebClient.Builder webClient,
      ByName byName,
      ByUrl byUrl,
      ByBalancedUrl byBalancedUrl,
      ClusterMessages messages) {

    @GetMapping("/name")
    String name() {
      return service;
    }

    @GetMapping("/call")
    String call() {
      String url = "http://stock/name";
      return String.join(
          " ",
          restClient.build().get().uri(url).retrieve().body(String.class),
          restTemplate.getForObject(url, String.class),
          webClient.build().get().uri(url).retrieve().bodyToMono(String.class).block(),
          byName.name(),
          byUrl.name());
    }

    @GetMapping("/call-balanced")
    String callBalanced() {
      return byBalancedUrl.name();
    }

    @PostMapping("/greet")
    void greet() {
      messages.publish(new Greeting(service));
    }
  }
}
