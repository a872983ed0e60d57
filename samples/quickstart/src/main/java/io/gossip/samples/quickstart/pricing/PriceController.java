package io.gossip.samples.quickstart.pricing;

import io.gossip.GossipNode;
import io.gossip.samples.quickstart.PriceChanged;
import io.gossip.spring.message.ClusterMessages;
import java.math.BigDecimal;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RestController;

@RestController
class PriceController {

  private final GossipNode node;
  private final ClusterMessages messages;
  private final Map<String, BigDecimal> changed = new ConcurrentHashMap<>();

  PriceController(GossipNode node, ClusterMessages messages) {
    this.node = node;
    this.messages = messages;
  }

  @GetMapping("/price/{item}")
  synchronized Price price(@PathVariable String item) {
    int cents = 99 + 100 * (item.length() % 10); // stands for a price list
    BigDecimal price = changed.getOrDefault(item, BigDecimal.valueOf(cents, 2));
    return new Price(item, price, node.id().value());
  }

  /** Changes a price. With the lock, the messages have the same order as the changes. */
  @PutMapping("/price/{item}/{price}")
  synchronized Price change(@PathVariable String item, @PathVariable BigDecimal price) {
    messages.publish(new PriceChanged(item, price)); // if it is refused, the price stays
    changed.put(item, price);
    return price(item);
  }

  /** The price of an item, and the instance that answered. */
  record Price(String item, BigDecimal price, String instance) {}
}
