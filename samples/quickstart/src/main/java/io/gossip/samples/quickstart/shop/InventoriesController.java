package io.gossip.samples.quickstart.shop;

import io.gossip.number.MemberNumber;
import io.gossip.spring.number.ClusterNumbers;
import java.util.Map;
import java.util.TreeMap;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

/** Shows the load that the inventories share. The shop asks none of them for it. */
@RestController
class InventoriesController {

  private final ClusterNumbers numbers;

  InventoriesController(ClusterNumbers numbers) {
    this.numbers = numbers;
  }

  @GetMapping("/inventories")
  Inventories inventories() {
    Map<String, Double> load = new TreeMap<>();
    String leastBusy = "none";
    for (MemberNumber each : numbers.of("load", "inventory").values()) { // the lowest comes last
      leastBusy = each.member().id().value();
      load.put(leastBusy, each.value());
    }
    return new Inventories(leastBusy, load, Math.round(numbers.of("requests", "inventory").sum()));
  }

  /** The load of each inventory, and the requests to all of them. */
  record Inventories(String leastBusy, Map<String, Double> load, long requestsPerSecond) {}
}
