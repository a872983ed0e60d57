package io.gossip.samples.quickstart.inventory;

import io.gossip.GossipNode;
import io.gossip.spring.number.ClusterNumbers;
import java.util.concurrent.atomic.AtomicInteger;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RestController;

@RestController
class StockController {

  private static final int MAX_DELAY_MILLIS = 1_000;

  private final GossipNode node;
  private final AtomicInteger underWay = new AtomicInteger();
  private volatile int delayMillis;

  StockController(GossipNode node, ClusterNumbers numbers) {
    this.node = node;
    numbers.set("load", () -> (underWay.get() + 1) * (delayMillis + 1)); // all members know it
  }

  @GetMapping("/stock/{item}")
  Stock stock(@PathVariable String item) throws InterruptedException {
    underWay.incrementAndGet();
    try {
      Thread.sleep(delayMillis);
    } finally {
      underWay.decrementAndGet();
    }
    int stock = Math.floorMod(item.hashCode(), 100); // stands for a query to a database
    return new Stock(item, stock, node.id().value());
  }

  /** Makes this instance slow, as a busy database would. */
  @PutMapping("/delay/{millis}")
  String delay(@PathVariable int millis) {
    delayMillis = Math.max(0, Math.min(millis, MAX_DELAY_MILLIS));
    return node.id().value() + " answers after " + delayMillis + " ms\n";
  }

  /** The stock of an item, and the instance that answered. */
  record Stock(String item, int stock, String instance) {}
}
