package io.gossip.samples.shop;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.restclient.autoconfigure.RestClientBuilderConfigurer;
import org.springframework.cloud.client.loadbalancer.LoadBalanced;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Scope;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.client.RestClient;

/** Calls {@code http://stock}, wherever its instances run. */
@SpringBootApplication
class Shop {

  static void main(String[] args) {
    SpringApplication.run(Shop.class, args);
  }

  @Bean
  @LoadBalanced
  @Scope("prototype")
  RestClient.Builder restClientBuilder(RestClientBuilderConfigurer boot) {
    return boot.configure(RestClient.builder());
  }

  @RestController
  static class Orders {

    private final RestClient stock;

    Orders(@LoadBalanced RestClient.Builder builder) {
      stock = builder.baseUrl("http://stock").build();
    }

    @GetMapping("/order")
    String order() {
      return stock.get().uri("/apples").retrieve().body(String.class) + " in stock";
    }
  }
}
