package io.gossip.spring.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.spring.Cluster;
import io.gossip.spring.cluster.BesideAnotherRegistryTest.PreviousRegistry;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.cloud.client.loadbalancer.LoadBalancerClient;
import org.springframework.context.ConfigurableApplicationContext;

/** An application that does not let the load balancer keep answers, such as a test with stubs. */
@Tag("slow")
class UncachedRegistryTest {

  private final Cluster cluster = new Cluster();

  @AfterEach
  void stop() {
    cluster.close();
  }

  @ParameterizedTest
  @ValueSource(strings = {"enabled=false", "ttl=1ns"})
  void eachCallUsesThePresentAnswerOfTheOtherRegistry(String setting) {
    ConfigurableApplicationContext shop =
        cluster.plain(PreviousRegistry.class, "shop", "spring.cloud.loadbalancer.cache." + setting);
    LoadBalancerClient balancer = shop.getBean(LoadBalancerClient.class);

    for (int port = 8001; port <= 8005; port++) {
      shop.getBean(PreviousRegistry.class).list("stock", port);
      assertThat(balancer.choose("stock").getPort()).isEqualTo(port);
    }
  }
}
