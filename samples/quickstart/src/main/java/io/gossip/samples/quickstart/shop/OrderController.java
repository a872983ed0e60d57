package io.gossip.samples.quickstart.shop;

import dev.openfeature.sdk.Client;
import dev.openfeature.sdk.ImmutableContext;
import io.gossip.spring.settings.ClusterSettings;
import io.gossip.spring.settings.SettingsHandle;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.Objects;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.cloud.client.loadbalancer.LoadBalanced;
import org.springframework.http.HttpStatus;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.client.RestClient;
import org.springframework.web.client.RestClientResponseException;
import org.springframework.web.reactive.function.client.WebClient;
import reactor.core.publisher.Mono;

/**
 * Answers an order with data from two other services, and names the instances that they came from.
 */
@RestController
class OrderController {

  private final RestClient inventory;
  private final WebClient pricing;
  private final Client flags;
  private final SettingsHandle<Sale> sale;

  OrderController(
      @LoadBalanced RestClient.Builder rest,
      @LoadBalanced WebClient.Builder web,
      Client flags,
      ClusterSettings settings) {
    this.sale = settings.bind("shop", Sale.class);
    this.flags = flags;
    this.inventory = rest.baseUrl("http://inventory").build(); // a name, not a host
    this.pricing = web.baseUrl("http://pricing").build();
  }

  @GetMapping("/order/{item}")
  Mono<Order> order(
      @PathVariable String item, @RequestParam(defaultValue = "guest") String customer) {
    boolean freeShipping =
        flags.getBooleanValue("free-shipping", false, new ImmutableContext(customer));
    Stock stock =
        Objects.requireNonNull(
            inventory.get().uri("/stock/{item}", item).retrieve().body(Stock.class));
    return pricing
        .get()
        .uri("/price/{item}", item)
        .retrieve()
        .bodyToMono(Price.class)
        .map(price ->
            new Order(
                item,
                stock.stock(),
                sale.get().reduce(price.price()),
                freeShipping,
                stock.instance(),
                price.instance()));
  }

  /** Answers in one line, so that no stack trace hides what the starter logs about it. */
  @ExceptionHandler
  ResponseEntity<String> inventoryFailed(RestClientResponseException failure) {
    return ResponseEntity.status(HttpStatus.BAD_GATEWAY)
        .body("An inventory answered with status " + failure.getStatusCode().value() + "\n");
  }

  /** The settings below {@code shop}. A value that the constructor does not take is refused. */
  record Sale(@DefaultValue("0") int discount) {

    Sale {
      if (discount < 0 || discount > 100) {
        throw new IllegalArgumentException("shop.discount must be a percentage from 0 to 100");
      }
    }

    BigDecimal reduce(BigDecimal price) {
      return price.multiply(BigDecimal.valueOf(100 - discount, 2)).setScale(2, RoundingMode.DOWN);
    }
  }

  /** The answer that the customer gets. */
  record Order(
      String item,
      int stock,
      BigDecimal price,
      boolean freeShipping,
      String inventoryInstance,
      String pricingInstance) {}

  /** The part of inventory's answer that the shop reads. */
  record Stock(int stock, String instance) {}

  /** The part of pricing's answer that the shop reads. */
  record Price(BigDecimal price, String instance) {}
}
