package io.gossip.spring.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.spring.Cluster;
import io.gossip.spring.service.GossipServices;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.cloud.client.DefaultServiceInstance;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.cloud.client.discovery.ReactiveDiscoveryClient;
import org.springframework.cloud.client.loadbalancer.LoadBalancerClient;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.core.env.Environment;
import reactor.core.publisher.Flux;

/**
 * A caller with further discovery clients. The members on the ports 81 and 82 are in Eureka as
 * well, and the one on 83 has left it.
 */
@Tag("slow")
class ClientOrderTest {

  private static final String SIMPLE = "spring.cloud.discovery.client.simple.";
  private static final String LISTED = SIMPLE + "instances.stock[0].uri=http://127.0.0.1:99";

  private static final Cluster cluster = new Cluster();

  @BeforeAll
  static void start() {
    String inEureka = "gossip.instance.metadata.registered-in=eureka";
    cluster.plain("stock", "gossip.instance.port=81", inEureka);
    cluster.plain("stock", "gossip.instance.port=82", inEureka);
    cluster.plain("stock", "gossip.instance.port=83");
  }

  @AfterAll
  static void stop() {
    cluster.close();
  }

  @Test
  void aStaticListBehindAClientThatHasInstancesIsNotUsed() {
    try (ConfigurableApplicationContext shop =
        shop("own.ports=81,82", LISTED, SIMPLE + "order=1")) {
      assertBlockingSees(shop, 81, 82, 83);
    }
  }

  @Test
  void aStaticListWithANegativeOrderReplacesTheMembers() {
    try (ConfigurableApplicationContext shop = shop(LISTED, SIMPLE + "order=-1")) {
      assertBlockingSees(shop, 99);
      assertReactiveSees(shop, 99);
    }
  }

  @Test
  void aStaticListIsUsedWithoutBlockingClients() {
    try (ConfigurableApplicationContext shop =
        shop(LISTED, "spring.cloud.discovery.blocking.enabled=false")) {
      assertReactiveSees(shop, 83, 99);
    }
  }

  @Test
  void anOwnClientSelectsAmongTheMembersThatAreInAnotherRegistry() {
    try (ConfigurableApplicationContext shop = shop("own.ports=81,90")) {
      assertBlockingSees(shop, 81, 83, 90);
    }
  }

  @Test
  void anOwnClientWithANegativeOrderSelectsAmongAllMembers() {
    try (ConfigurableApplicationContext shop = shop("own.ports=81", "own.order=-10")) {
      assertBlockingSees(shop, 81);
    }
  }

  @Test
  void anOwnClientThatIsOnlyReactiveCountsForCalls() {
    try (ConfigurableApplicationContext shop = shop("own.reactive-ports=81,90")) {
      assertReactiveSees(shop, 81, 83, 90);
    }
  }

  private static ConfigurableApplicationContext shop(String... properties) {
    ConfigurableApplicationContext shop = cluster.plain(Clients.class, "shop", properties);
    Awaitility.await()
        .atMost(Cluster.PATIENCE)
        .until(() -> shop.getBean(GossipServices.class).instances("stock").size() == 3);
    return shop;
  }

  private static void assertBlockingSees(ConfigurableApplicationContext shop, Integer... ports) {
    assertCalls(shop, ports);
    assertThat(shop.getBean(DiscoveryClient.class).getInstances("stock"))
        .extracting(ServiceInstance::getPort)
        .containsExactlyInAnyOrder(ports);
  }

  private static void assertReactiveSees(ConfigurableApplicationContext shop, Integer... ports) {
    assertCalls(shop, ports);
    assertThat(shop.getBean(ReactiveDiscoveryClient.class).getInstances("stock").toIterable())
        .extracting(ServiceInstance::getPort)
        .containsExactlyInAnyOrder(ports);
  }

  /** Includes the first call, before which no other client was asked. */
  private static void assertCalls(ConfigurableApplicationContext shop, Integer... ports) {
    LoadBalancerClient balancer = shop.getBean(LoadBalancerClient.class);
    assertThat(Stream.generate(() -> balancer.choose("stock").getPort()).limit(12))
        .containsOnly(ports);
  }

  private static List<ServiceInstance> instances(Environment environment, String property) {
    return Arrays.stream(environment.getRequiredProperty(property, int[].class))
        .<ServiceInstance>mapToObj(
            port -> new DefaultServiceInstance("own-" + port, "stock", "127.0.0.1", port, false))
        .toList();
  }

  static class Clients {

    @Bean
    @ConditionalOnProperty("own.ports")
    DiscoveryClient own(Environment environment) {
      return new DiscoveryClient() {
        @Override
        public String description() {
          return "own";
        }

        @Override
        public List<ServiceInstance> getInstances(String serviceId) {
          return instances(environment, "own.ports");
        }

        @Override
        public List<String> getServices() {
          return List.of("stock");
        }

        @Override
        public int getOrder() {
          return environment.getProperty("own.order", Integer.class, 0);
        }
      };
    }

    @Bean
    @ConditionalOnProperty("own.reactive-ports")
    ReactiveDiscoveryClient ownReactive(Environment environment) {
      return new ReactiveDiscoveryClient() {
        @Override
        public String description() {
          return "own";
        }

        @Override
        public Flux<ServiceInstance> getInstances(String serviceId) {
          return Flux.fromIterable(instances(environment, "own.reactive-ports"));
        }

        @Override
        public Flux<String> getServices() {
          return Flux.just("stock");
        }
      };
    }
  }
}
