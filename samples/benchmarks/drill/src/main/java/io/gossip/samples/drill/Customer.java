package io.gossip.samples.drill;

import io.micrometer.core.instrument.MeterRegistry;
import java.util.Objects;
import org.springframework.boot.autoconfigure.condition.ConditionalOnExpression;
import org.springframework.cloud.client.loadbalancer.LoadBalanced;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;
import org.springframework.web.client.RestClient;

/** Calls {@code books} twice a second, and counts who answered. */
@Component
@ConditionalOnExpression("!'${spring.application.name}'.startsWith('books')")
class Customer {
  private static final String NOBODY = "nobody";

  private final RestClient books;
  private final MeterRegistry meters;

  Customer(@LoadBalanced RestClient.Builder builder, MeterRegistry meters) {
    this.books = builder.baseUrl("http://books").build();
    this.meters = meters;
  }

  @Scheduled(initialDelay = 2000, fixedDelay = 500)
  void call() {
    meters.counter("drill.calls", "answered", whoAnswers()).increment();
  }

  private String whoAnswers() {
    try {
      return Objects.requireNonNullElse(
          books.get().uri("/book").retrieve().body(String.class), NOBODY);
    } catch (RuntimeException e) {
      return NOBODY; // not logged: the player has to learn the cause from the starter
    }
  }
}
