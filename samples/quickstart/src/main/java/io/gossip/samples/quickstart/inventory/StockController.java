package io.gossip.samples.quickstart.inventory;

import io.gossip.GossipNode;
import io.gossip.spring.GossipInstanceProperties;
import io.gossip.spring.number.ClusterNumbers;
import java.util.concurrent.atomic.AtomicInteger;
import org.springframework.http.ResponseEntity;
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
  private volatile int status = 200;
  private final boolean hasBug;
  private final AtomicInteger requests = new AtomicInteger();

  StockController(GossipNode node, ClusterNumbers numbers, GossipInstanceProperties instance) {
    this.hasBug = "2".equals(instance.version()); // a release that should be withdrawn
    this.node = node;
    numbers.set("load", () -> (underWay.get() + 1) * (delayMillis + 1)); // all members know it
  }

  @GetMapping("/stock/{item}")
  ResponseEntity<Stock> stock(@PathVariable String item) throws InterruptedException {
    underWay.incrementAndGet();
    try {
      Thread.sleep(delayMillis);
    } finally {
      underWay.decrementAndGet();
    }
    int stock = Math.floorMod(item.hashCode(), 100); // stands for a query to a database
    boolean hitsBug = hasBug && requests.incrementAndGet() % 2 == 0;
    return ResponseEntity.status(hitsBug ? 500 : status)
        .body(new Stock(item, stock, node.id().value()));
  }

  /** Makes this instance slow, as a busy database would. */
  @PutMapping("/delay/{millis}")
  String delay(@PathVariable int millis) {
    delayMillis = Math.max(0, Math.min(millis, MAX_DELAY_MILLIS));
    return node.id().value() + " answers after " + delayMillis + " ms\n";
  }

  /** Makes this instance fail, as a lost connection to its database would. */
  @PutMapping("/status/{code}")
  String status(@PathVariable int code) {
    status = Math.max(200, Math.min(code, 599));
    return node.id().value() + " answers with status " + status + "\n";
  }

  /** The stock of an item, and the instance that answered. */
  record Stock(String item, int stock, String instance) {}
}
