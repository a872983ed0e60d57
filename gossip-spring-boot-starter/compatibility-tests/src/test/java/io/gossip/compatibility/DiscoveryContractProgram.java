package io.gossip.compatibility;

import io.gossip.GossipNode;
import io.gossip.spring.registry.GossipRegistration;
import io.gossip.spring.registry.GossipServiceRegistry;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.util.List;
import org.awaitility.Awaitility;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;

/**
 * Runs two applications that use only discovery, with the jars of any version, and prints their
 * {@link Contract}. It causes each event and waits for it, so that each run prints the same.
 */
final class DiscoveryContractProgram {

  private static final Contract contract = new Contract();

  private DiscoveryContractProgram() {}

  public static void main(String[] args) throws Exception {
    Awaitility.setDefaultTimeout(Duration.ofSeconds(30));
    ConfigurableApplicationContext stock = start("stock", WebApplicationType.NONE, "");
    contract.awaitEvent("GossipNodeStartedEvent");
    String seed = "127.0.0.1:" + Applications.port(stock);
    ConfigurableApplicationContext shop = start("shop", WebApplicationType.SERVLET, seed);
    contract.awaitEvent("GossipClusterJoinedEvent");
    contract.awaitEvent("MemberJoinedEvent");
    contract.awaitEvent("ServiceInstancesChangedEvent");
    stock.getBean(GossipNode.class).put("colour", "red");
    contract.awaitEvent("MemberUpdatedEvent");
    shop.getBean(GossipServiceRegistry.class)
        .setStatus(shop.getBean(GossipRegistration.class), "OUT_OF_SERVICE");
    contract.awaitEvent("MemberStatusChangedEvent");

    if (shop.containsBean("gossipClusterMessages")) {
      shop.getBean("gossipClusterMessages"); // its meters exist from its first use
    }
    contract.addProperties();
    contract.addEndpoints(shop);
    contract.addMeters(shop.getBean(MeterRegistry.class), "gossip.");
    for (String path : List.of("gossip", "gossip/stock-1", "gossipevents", "gossipkeys", "info")) {
      contract.addAnswer(shop, path);
    }
    contract.awaitFields(
        shop,
        "health/gossip",
        "details.agreement: text",
        "details.residue: number",
        "details.falsePositivesPerMinute: number");

    stock.close();
    contract.awaitEvent("MemberLeftEvent");
    contract.awaitEvent("MembersChangedEvent");
    contract.print();
    System.exit(0);
  }

  private static ConfigurableApplicationContext start(
      String name, WebApplicationType type, String seed) {
    List<String> arguments = List.of("--gossip.seeds=" + seed, "--spring.cloud.bus.enabled=false");
    return Applications.start(Application.class, type, name, contract::addEvent, arguments);
  }

  /** An application without beans of its own. */
  @SpringBootConfiguration
  @EnableAutoConfiguration
  static class Application {}
}
