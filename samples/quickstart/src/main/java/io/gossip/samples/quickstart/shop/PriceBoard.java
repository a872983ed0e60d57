package io.gossip.samples.quickstart.shop;

import io.gossip.samples.quickstart.PriceChanged;
import io.gossip.samples.quickstart.shop.OrderController.Price;
import io.gossip.spring.event.ServiceInstancesChangedEvent;
import io.gossip.spring.message.MessagesMissedEvent;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.cloud.client.loadbalancer.LoadBalanced;
import org.springframework.context.event.EventListener;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.client.RestClient;

/** The prices in the shop's window. It asks for each once; messages keep them up to date. */
@RestController
class PriceBoard {

  private static final List<String> ITEMS = List.of("apple", "banana", "pear");
  private static final Logger log = LoggerFactory.getLogger(PriceBoard.class);

  private final Map<String, BigDecimal> prices = new TreeMap<>();
  private final RestClient pricing;

  PriceBoard(@LoadBalanced RestClient.Builder rest) {
    this.pricing = rest.clone().baseUrl("http://pricing").build();
  }

  /** Returns the prices. With the lock, an old answer cannot replace the price of a message. */
  @GetMapping("/prices")
  synchronized Map<String, BigDecimal> prices() {
    ITEMS.forEach(item -> prices.computeIfAbsent(item, this::ask));
    return new TreeMap<>(prices);
  }

  @EventListener
  synchronized void changed(PriceChanged message) {
    log.info("{} costs {} now", message.item(), message.price());
    if (ITEMS.contains(message.item())) {
      prices.put(message.item(), message.price());
    }
  }

  /** Forgets the prices if a message was missed, or pricing may have lost its list in a restart. */
  @EventListener({MessagesMissedEvent.class, ServiceInstancesChangedEvent.class})
  synchronized void forget() {
    prices.clear();
  }

  private BigDecimal ask(String item) {
    Price answer = pricing.get().uri("/price/{item}", item).retrieve().body(Price.class);
    return Objects.requireNonNull(answer).price();
  }
}
