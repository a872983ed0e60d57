package io.gossip.spring.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.gossip.spring.Cluster;
import io.gossip.spring.discovery.GossipDiscoveryClient;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.cloud.client.DefaultServiceInstance;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.cloud.client.discovery.ReactiveDiscoveryClient;
import org.springframework.cloud.client.loadbalancer.LoadBalanced;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.web.client.RestClient;
import reactor.core.publisher.Flux;
import reactor.netty.DisposableServer;

/**
 * Calls a service with one instance that is in the cluster and in the previous registry, and one
 * instance that only the previous registry knows.
 */
@Tag("slow")
class BesideAnotherRegistryTest {

  private static final int CALLS = 30;

  private final Cluster cluster = new Cluster();
  private final Servers servers = new Servers();
  private ConfigurableApplicationContext shop;
  private ConfigurableApplicationContext member;
  private DisposableServer both;
  private DisposableServer old;

  @BeforeEach
  void start() {
    shop =
        cluster.plain(
            Shop.class,
            "shop",
            "gossip.loadbalancer.suspect=include", // a member without CPU time may be suspected
            "gossip.loadbalancer.feedback.min-wait=2s");
    both = servers.start("both");
    old = servers.start("old");
    member = cluster.plain("stock", Servers.offering(both));
    registry().list("stock", both.port(), old.port());
    awaitMember("stock");
    Cluster.awaitInstances(shop, "stock", 2);
  }

  @AfterEach
  void stop() {
    servers.close();
    cluster.close();
  }

  @Test
  void everyInstanceGetsItsShareOfTheCalls() {
    for (String client : List.of("RestClient", "WebClient")) {
      Supplier<String> call = call(client);
      await().atMost(Cluster.PATIENCE).until(() -> call.get().equals("old"));
      assertThat(answers(call)).as(client).containsEntry("both", 15).containsEntry("old", 15);
    }
  }

  @Test
  void aGatewayGetsTheSameNameForTheIdsOfItsRoutes() {
    assertThat(shop.getBean(ReactiveDiscoveryClient.class).getClass().getSimpleName())
        .isEqualTo("ReactiveCompositeDiscoveryClient");
  }

  @Test
  void bothDiscoveryClientsShowOneList() {
    List<ServiceInstance> shown = shop.getBean(DiscoveryClient.class).getInstances("STOCK");
    assertThat(shown)
        .extracting(ServiceInstance::getPort)
        .containsExactlyInAnyOrder(both.port(), old.port());
    assertThat(
            shop.getBean(ReactiveDiscoveryClient.class).getInstances("stock").collectList().block())
        .extracting(ServiceInstance::getPort)
        .containsExactlyInAnyOrder(both.port(), old.port());
    assertThat(shop.getBean(DiscoveryClient.class).getServices())
        .filteredOn(name -> name.equalsIgnoreCase("stock"))
        .hasSize(1);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void anInstanceThatJoinsWhileTheOtherRegistryIsAskedIsShownOnce(boolean isReactive) {
    registry().list("prices", old.port());
    registry().pricesAnswered = new CompletableFuture<>();
    CompletableFuture<List<ServiceInstance>> shown =
        CompletableFuture.supplyAsync(() ->
            isReactive
                ? shop.getBean(ReactiveDiscoveryClient.class)
                    .getInstances("prices")
                    .collectList()
                    .block()
                : shop.getBean(DiscoveryClient.class).getInstances("prices"));
    await()
        .atMost(Cluster.PATIENCE)
        .until(() -> registry().pricesAnswered.getNumberOfDependents() > 0);

    cluster.plain("prices", Servers.offering(old));
    awaitMember("prices");
    registry().pricesAnswered.complete(null);

    assertThat(shown.join()).extracting(ServiceInstance::getPort).containsExactly(old.port());
  }

  @Test
  void anInstanceThatLeftIsNotCalledThoughTheOtherRegistryStillListsIt() {
    Supplier<String> call = call("RestClient");
    await().atMost(Cluster.PATIENCE).until(() -> call.get().equals("old"));
    Cluster.node(member).leave().toCompletableFuture().join(); // close() would stop Reactor's loops
    Servers.stop(both);
    Cluster.awaitInstances(shop, "stock", 1);
    assertThat(answers(call)).isEqualTo(Map.of("old", CALLS));
  }

  @Test
  void anInstanceThatOnlyTheOtherRegistryKnowsCostsNoCallWhenItIsKilled() {
    Supplier<String> call = call("RestClient");
    await().atMost(Cluster.PATIENCE).until(() -> call.get().equals("old"));
    Servers.stop(old);
    Map<String, Integer> answers = answers(call);
    assertThat(answers).isEqualTo(Map.of("both", CALLS));

    servers.start("old", old.port(), 200);
    await().atMost(Cluster.PATIENCE).until(() -> call.get().equals("old"));
  }

  @Test
  void aServiceThatTheClusterDoesNotHaveIsFoundAtTheFirstCall() {
    registry().list("prices", old.port());
    Shop.Prices prices = shop.getBean(Shop.Prices.class);
    assertThat(prices.who()).isEqualTo("old");
  }

  private void awaitMember(String service) {
    DiscoveryClient members = shop.getBean(GossipDiscoveryClient.class);
    await().atMost(Cluster.PATIENCE).until(() -> !members.getInstances(service).isEmpty());
  }

  private PreviousRegistry registry() {
    return shop.getBean(PreviousRegistry.class);
  }

  private Supplier<String> call(String client) {
    return Objects.requireNonNull(Shops.calls(shop).get(client));
  }

  private static Map<String, Integer> answers(Supplier<String> call) {
    Map<String, Integer> answers = new HashMap<>();
    for (int i = 0; i < CALLS; i++) {
      String answer;
      try {
        answer = call.get();
      } catch (RuntimeException e) {
        answer = "failed";
      }
      answers.merge(answer, 1, Integer::sum);
    }
    return answers;
  }

  /** The registry that the application used before. */
  static final class PreviousRegistry implements DiscoveryClient {

    private final Map<String, List<ServiceInstance>> services = new ConcurrentHashMap<>();
    volatile CompletableFuture<Void> pricesAnswered = CompletableFuture.completedFuture(null);

    void list(String service, int... ports) {
      List<ServiceInstance> instances = new ArrayList<>();
      for (int port : ports) {
        instances.add(
            new DefaultServiceInstance("host:" + port, service, "127.0.0.1", port, false));
      }
      services.put(service, instances);
    }

    @Override
    public String description() {
      return "the previous registry";
    }

    @Override
    public List<ServiceInstance> getInstances(String serviceId) {
      if (serviceId.equals("prices")) {
        pricesAnswered.join();
      }
      return services.getOrDefault(serviceId.toLowerCase(Locale.ROOT), List.of());
    }

    @Override
    public List<String> getServices() {
      return services.keySet().stream().map(name -> name.toUpperCase(Locale.ROOT)).toList();
    }
  }

  record ReactivePreviousRegistry(PreviousRegistry registry) implements ReactiveDiscoveryClient {

    @Override
    public String description() {
      return registry.description();
    }

    @Override
    public Flux<ServiceInstance> getInstances(String serviceId) {
      return Flux.defer(() -> Flux.fromIterable(registry.getInstances(serviceId)));
    }

    @Override
    public Flux<String> getServices() {
      return Flux.defer(() -> Flux.fromIterable(registry.getServices()));
    }
  }

  @Import(Shops.Shop.class)
  static class Shop {

    /** A client of the service {@code prices}. */
    record Prices(Supplier<String> call) {
      String who() {
        return call.get();
      }
    }

    @Bean
    PreviousRegistry formerRegistry() {
      return new PreviousRegistry();
    }

    @Bean
    ReactiveDiscoveryClient reactiveFormerRegistry(PreviousRegistry registry) {
      return new ReactivePreviousRegistry(registry);
    }

    @Bean
    Prices prices(@LoadBalanced RestClient.Builder builder) {
      RestClient client = builder.build();
      return new Prices(() -> client.get().uri("http://prices/who").retrieve().body(String.class));
    }
  }
}
