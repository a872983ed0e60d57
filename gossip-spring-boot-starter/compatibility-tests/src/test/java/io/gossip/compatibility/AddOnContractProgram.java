package io.gossip.compatibility;

import static org.awaitility.Awaitility.await;

import io.gossip.GossipNode;
import io.gossip.revocation.Revocation;
import io.gossip.spring.message.ClusterMessages;
import io.gossip.spring.number.ClusterNumbers;
import io.gossip.spring.revocation.ClusterRevocations;
import io.gossip.spring.settings.ClusterSettings;
import io.micrometer.core.instrument.MeterRegistry;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.awaitility.Awaitility;
import org.springframework.boot.WebApplicationType;
import org.springframework.context.ConfigurableApplicationContext;

/**
 * Runs two applications that use all add-ons, with the jars of a version that has them, and prints
 * their {@link Contract}.
 */
final class AddOnContractProgram {

  private AddOnContractProgram() {}

  /** The argument is an empty folder. */
  public static void main(String[] args) throws Exception {
    Awaitility.setDefaultTimeout(Duration.ofSeconds(30));
    Path folder = Path.of(args[0]);
    AddOnApplication.writeAuthority(folder);
    Contract contract = new Contract();
    ConfigurableApplicationContext stock =
        AddOnApplication.start(WebApplicationType.NONE, "stock", "", folder, event -> {});
    String seed = "127.0.0.1:" + Applications.port(stock);
    ConfigurableApplicationContext shop =
        AddOnApplication.start(
            WebApplicationType.SERVLET, "shop", seed, folder, contract::addEvent);
    await().until(() -> shop.getBean(GossipNode.class).members().members().size() == 2);

    shop.getBean(ClusterMessages.class).publish(new AddOnApplication.Greeting("hello"));
    stock.getBean(ClusterSettings.class).set("shop.limit", "5");
    contract.awaitEvent("SettingsChangedEvent");
    stock.getBean(ClusterNumbers.class).set("queue", 7);
    MeterRegistry meters = shop.getBean(MeterRegistry.class);
    await().until(() -> shop.getBean(ClusterNumbers.class).of("queue").count() == 1);
    await().until(() -> meters.find("gossip.numbers.age").gauge() != null);
    shop.getBean(ClusterRevocations.class)
        .revoke(Revocation.member("stock-1", Instant.now().plus(Duration.ofHours(1))));
    contract.awaitEvent("RevocationsChangedEvent");

    contract.addEndpoints(shop);
    contract.addMeters(meters, "gossip.");
    for (String path : List.of("gossipsettings", "gossipnumbers", "gossiprevocations")) {
      contract.addAnswer(shop, path);
    }
    contract.awaitFields(shop, "health", "components.gossip.details.agreement: text");
    contract.print();
    System.exit(0);
  }
}
