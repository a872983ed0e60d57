package io.gossip.spring.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.gossip.GossipNode;
import io.gossip.spring.Cluster;
import io.gossip.spring.loadbalancer.Balancing;
import io.gossip.spring.loadbalancer.calls.CallTable;
import io.gossip.spring.loadbalancer.calls.CalledInstance;
import io.gossip.spring.loadbalancer.calls.LeastBusy;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.loadbalancer.ServiceInstanceChooser;
import org.springframework.cloud.loadbalancer.annotation.LoadBalancerClient;
import org.springframework.cloud.loadbalancer.core.ReactorLoadBalancer;
import org.springframework.cloud.loadbalancer.core.RoundRobinLoadBalancer;
import org.springframework.cloud.loadbalancer.core.ServiceInstanceListSupplier;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.web.reactive.function.client.WebClient;
import reactor.core.Disposable;

/** Real clients that retry, with instances of another registry, and without the feedback. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("slow")
class LeastBusyCallsTest {

  private final Cluster cluster = new Cluster();
  private final Servers servers = new Servers();
  private ConfigurableApplicationContext shop;
  private int good;

  @BeforeAll
  void start() {
    good = servers.start("good").port();
    int bad = servers.start("bad", 0, 503).port();
    List<String> properties =
        new ArrayList<>(
            List.of(
                "gossip.loadbalancer.strategy=least-busy",
                "gossip.loadbalancer.feedback.enabled=false",
                "gossip.instance.zone=a",
                "gossip.loadbalancer.load-number=queue",
                "spring.main.lazy-initialization=true",
                "spring.cloud.loadbalancer.retry.enabled=true",
                "spring.cloud.loadbalancer.retry.retryable-status-codes=503",
                "spring.cloud.loadbalancer.retry.max-retries-on-next-service-instance=5",
                "spring.cloud.loadbalancer.clients.same.configurations=same-instance-preference",
                "spring.cloud.loadbalancer.clients.zoned.configurations=zone-preference",
                instance("zoned", 1) + "metadata.zone=a",
                instance("silent", 0)
                    + "uri=http://127.0.0.1:"
                    + servers.startWithoutAnswers(0).port()));
    for (String service : List.of("stock", "own", "same", "zoned")) {
      boolean called = service.equals("stock");
      properties.add(
          instance(service, 0)
              + "uri=http://127.0.0.1:"
              + (called ? good : servers.start("one").port()));
      properties.add(
          instance(service, 1)
              + "uri=http://127.0.0.1:"
              + (called ? bad : servers.start("two").port()));
    }
    shop = cluster.plain(Shop.class, "shop", properties.toArray(String[]::new));
  }

  @AfterAll
  void stop() {
    servers.close();
    cluster.close();
  }

  @Test
  void everyKindOfClientAvoidsAnInstanceThatFailsAndEndsItsCalls() {
    Shops.calls(shop)
        .forEach((client, call) ->
            assertThat(Stream.generate(call).limit(20)).as(client).containsOnly("good"));
    assertThat(called("stock"))
        .hasSize(2)
        .allSatisfy(each -> {
          assertThat(each.underWay()).isZero();
          assertThat(each.failed()).isLessThan(25);
          assertThat(each.calls() - each.failed())
              .isEqualTo(each.instance().endsWith(":" + good) ? 100 : 0);
        });
  }

  @Test
  void aCancelledCallIsNoLongerUnderWay() {
    Disposable call =
        shop.getBean(WebClient.Builder.class)
            .build()
            .get()
            .uri("http://silent/who")
            .retrieve()
            .toBodilessEntity()
            .subscribe();
    await()
        .atMost(Cluster.PATIENCE)
        .until(() -> called("silent").stream().anyMatch(each -> each.underWay() == 1));
    call.dispose();
    assertThat(called("silent"))
        .singleElement()
        .matches(each -> each.underWay() == 0 && each.failed() == 0);
  }

  @ParameterizedTest
  @ValueSource(strings = {"same", "zoned"})
  void theListOfInstancesDecidesFirst(String service) {
    assertThat(Set.copyOf(ports(service))).hasSize(1);
  }

  @Test
  void aLoadBalancerOfTheApplicationStays() {
    List<Integer> ports = ports("own");
    for (int i = 1; i < ports.size(); i++) {
      assertThat(ports.get(i)).isNotEqualTo(ports.get(i - 1));
    }
  }

  @Test
  void aMemberThatAnnouncesMuchLoadIsRarelyChosen() {
    GossipNode busy = Cluster.node(cluster.plain("busy"));
    GossipNode idle = Cluster.node(shop);
    busy.numbers().set("queue", 90);
    idle.numbers().set("queue", 1);
    await()
        .atMost(Cluster.PATIENCE)
        .until(() -> idle.numbers().find("queue", busy.members().self()).isPresent());
    LeastBusy choice = shop.getBean(Balancing.class).leastBusy();
    assertThat(
            Stream.generate(() ->
                    choice.choose(
                        shop.getBean(CallTable.class).of("any"),
                        List.of(busy, idle),
                        node -> node.members().self().identity()))
                .limit(200)
                .filter(busy::equals))
        .hasSizeLessThan(20);
  }

  @Test
  void aServiceWithoutInstancesHasNoChoice() {
    assertThat(shop.getBean(ServiceInstanceChooser.class).choose("none")).isNull();
  }

  private List<Integer> ports(String service) {
    ServiceInstanceChooser chooser = shop.getBean(ServiceInstanceChooser.class);
    return Stream.generate(() -> Objects.requireNonNull(chooser.choose(service)).getPort())
        .limit(30)
        .toList();
  }

  private List<CalledInstance> called(String service) {
    return shop.getBean(CallTable.class).called().stream()
        .filter(each -> each.service().equals(service))
        .toList();
  }

  private static String instance(String service, int index) {
    return "spring.cloud.discovery.client.simple.instances." + service + "[" + index + "].";
  }

  @Configuration(proxyBeanMethods = false)
  @LoadBalancerClient(name = "own", configuration = OwnBalancer.class)
  static class Shop extends Shops.Shop {}

  static class OwnBalancer {
    @Bean
    ReactorLoadBalancer<ServiceInstance> reactorServiceInstanceLoadBalancer(
        ObjectProvider<ServiceInstanceListSupplier> list) {
      return new RoundRobinLoadBalancer(list, "own");
    }
  }
}
