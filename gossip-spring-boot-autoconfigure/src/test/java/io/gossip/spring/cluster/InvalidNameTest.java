package io.gossip.spring.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.gossip.spring.Cluster;
import io.gossip.spring.service.GossipServices;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.cloud.client.loadbalancer.LoadBalancerClient;
import org.springframework.context.ConfigurableApplicationContext;

/** An application whose name cannot be a host name. */
@ExtendWith(OutputCaptureExtension.class)
class InvalidNameTest {

  private static final int PORT = 8083;

  private final Cluster cluster = new Cluster();

  @AfterEach
  void stop() {
    cluster.close();
  }

  @Test
  void itFindsOthersAndIsFoundThroughItsOtherRegistry(CapturedOutput output) {
    String listed = "spring.cloud.discovery.client.simple.instances[price_list][0].uri";
    ConfigurableApplicationContext shop =
        cluster.plain("shop", "gossip.instance.port=8080", listed + "=http://127.0.0.1:" + PORT);
    ConfigurableApplicationContext prices =
        cluster.plain("price_list", "gossip.instance.port=" + PORT);

    Cluster.awaitInstances(prices, "shop", 1);
    Cluster.awaitMembers(shop, 2);
    assertThat(shop.getBean(GossipServices.class).names()).containsExactly("shop");
    assertThat(shop.getBean(DiscoveryClient.class).getInstances("price_list"))
        .extracting(ServiceInstance::getPort)
        .containsExactly(PORT);
    await()
        .atMost(Cluster.PATIENCE)
        .untilAsserted(() ->
            assertThat(shop.getBean(LoadBalancerClient.class).choose("price_list"))
                .extracting(ServiceInstance::getPort)
                .isEqualTo(PORT));

    prices.stop();
    prices.start();
    assertThat(output.getAll().lines().filter(line -> line.contains("gossip.instance.service-id")))
        .singleElement()
        .asString()
        .contains("WARN", "'price_list' (spring.application.name)", "service-id=price-list");
  }
}
