package io.gossip.samples.quickstart;

import io.gossip.samples.quickstart.inventory.InventoryApplication;
import io.gossip.samples.quickstart.pricing.PricingApplication;
import io.gossip.samples.quickstart.shop.ShopApplication;
import java.net.URI;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.Set;

/** A process of the quickstart: its application and its ports. */
enum Instance {
  SHOP("shop", 8080, 7946),
  INVENTORY_1("inventory-1", 8081, 7947),
  INVENTORY_2("inventory-2", 8082, 7948),
  PRICING("pricing", 8083, 7949),
  /** Version 2 of the inventory, which the user starts. */
  CANARY("inventory-v2", 8084, 7950);

  /** Those that the launcher starts. */
  static final Set<Instance> AT_START = EnumSet.range(SHOP, PRICING);

  private final String id;
  private final int webPort;
  private final int gossipPort;

  Instance(String id, int webPort, int gossipPort) {
    this.id = id;
    this.webPort = webPort;
    this.gossipPort = gossipPort;
  }

  static Instance of(String id) {
    return Arrays.stream(values())
        .filter(instance -> instance.id.equals(id))
        .findFirst()
        .orElseThrow(() -> new IllegalArgumentException("There is no instance '" + id + "'."));
  }

  /** Returns its id in the cluster. */
  String id() {
    return id;
  }

  URI url(String path) {
    return URI.create("http://localhost:" + webPort + path);
  }

  /** Returns the port for HTTP. */
  int webPort() {
    return webPort;
  }

  /** Returns the gossip port, for UDP and TCP. */
  int gossipPort() {
    return gossipPort;
  }

  /**
   * Runs this instance in the current process, with the settings that its YAML file leaves open.
   */
  void run() {
    String[] args = {
      "--server.port=" + webPort,
      "--gossip.bind.port=" + gossipPort,
      // With a fixed id, the other members see a restart and not a new member.
      "--gossip.node-id=" + id
    };
    switch (this) {
      case SHOP -> ShopApplication.main(args);
      case INVENTORY_1, INVENTORY_2 -> InventoryApplication.main(args);
      case CANARY -> {
        System.setProperty("gossip.instance.version", "2");
        InventoryApplication.main(args);
        Thread.ofVirtual().start(new Customer());
      }
      case PRICING -> PricingApplication.main(args);
    }
  }
}
