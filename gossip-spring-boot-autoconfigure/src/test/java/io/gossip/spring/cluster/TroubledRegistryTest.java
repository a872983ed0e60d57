package io.gossip.spring.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.gossip.spring.Cluster;
import io.gossip.spring.service.GossipServices;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.springframework.cloud.client.DefaultServiceInstance;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.cloud.client.discovery.ReactiveDiscoveryClient;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import reactor.core.publisher.Flux;

/** The application's discovery clients beside a registry that hangs or fails. */
@Timeout(value = 30, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("slow")
class TroubledRegistryTest {

  private static final Cluster cluster = new Cluster();
  private static final Registry registry = new Registry();
  private static DiscoveryClient blocking;
  private static ReactiveDiscoveryClient reactive;

  @BeforeAll
  static void start() {
    ConfigurableApplicationContext stock =
        cluster.plain(Clients.class, "stock", "gossip.instance.port=81");
    await().until(() -> !stock.getBean(GossipServices.class).instances("stock").isEmpty());
    blocking = stock.getBean(DiscoveryClient.class);
    reactive = stock.getBean(ReactiveDiscoveryClient.class);
  }

  @AfterEach
  void recover() {
    registry.isDown = false;
    registry.port = 82;
    registry.gate.complete(true);
  }

  @AfterAll
  static void stop() {
    cluster.close();
  }

  @Test
  void membersAreFoundThoughTheRegistryHasNeverAnswered() {
    registry.gate = new CompletableFuture<>();

    assertThat(ports("Stock")).containsExactly(81);
    assertThat(reactivePorts("Stock")).containsExactly(81);
  }

  @Test
  void whileTheRegistryHangsItsLastAnswerIsUsedAndQuestionsDoNotPileUp() {
    assertThat(ports("prices")).containsExactly(82);
    assertThat(reactivePorts("prices")).containsExactly(82);
    registry.gate = new CompletableFuture<>();
    registry.port = 83;
    registry.questions.set(0);

    for (int i = 0; i < 100; i++) {
      assertThat(ports("prices")).containsExactly(82);
      assertThat(reactivePorts("prices")).containsExactly(82);
    }
    assertThat(registry.questions).hasValueLessThanOrEqualTo(2);

    registry.gate.complete(true);
    await().untilAsserted(() -> assertThat(ports("prices")).containsExactly(83));
    await().untilAsserted(() -> assertThat(reactivePorts("prices")).containsExactly(83));
  }

  @Test
  void whileTheRegistryHangsItsLastServicesAreListed() {
    await().until(() -> blocking.getServices().contains("prices"));
    await().until(() -> reactive.getServices().toStream().anyMatch("prices"::equals));

    registry.gate = new CompletableFuture<>();

    assertThat(blocking.getServices()).containsExactly("prices", "stock");
    assertThat(reactive.getServices().toIterable()).containsExactly("prices", "stock");
  }

  @Test
  void whileTheRegistryFailsItsLastAnswerIsUsed() {
    assertThat(ports("taxes")).containsExactly(82);
    assertThat(reactivePorts("taxes")).containsExactly(82);

    registry.isDown = true;

    assertThat(ports("taxes")).containsExactly(82);
    assertThat(reactivePorts("taxes")).containsExactly(82);
  }

  @Test
  void theFailureIsThrownIfNothingIsKnownOfTheService() {
    registry.isDown = true;

    assertThatThrownBy(() -> ports("unknown")).hasMessage("down");
    assertThatThrownBy(() -> reactivePorts("unknown")).hasMessage("down");
  }

  private static List<Integer> ports(String service) {
    return blocking.getInstances(service).stream().map(ServiceInstance::getPort).toList();
  }

  private static List<Integer> reactivePorts(String service) {
    return reactive.getInstances(service).map(ServiceInstance::getPort).toStream().toList();
  }

  /** Has one instance of each service, and answers when its gate is open. */
  private static final class Registry implements DiscoveryClient {
    final AtomicInteger questions = new AtomicInteger();
    volatile CompletableFuture<Boolean> gate = CompletableFuture.completedFuture(true);
    volatile boolean isDown;
    volatile int port = 82;

    @Override
    public String description() {
      return "the other registry";
    }

    @Override
    public List<ServiceInstance> getInstances(String serviceId) {
      questions.incrementAndGet();
      gate.join();
      if (isDown) {
        throw new IllegalStateException("down");
      }
      return List.of(new DefaultServiceInstance("old", serviceId, "127.0.0.1", port, false));
    }

    @Override
    public List<String> getServices() {
      gate.join();
      return List.of("prices");
    }
  }

  static class Clients {

    @Bean
    DiscoveryClient otherClient() {
      return registry;
    }

    /** Blocks the thread that subscribes, as some reactive clients do. */
    @Bean
    ReactiveDiscoveryClient otherReactiveClient() {
      return new ReactiveDiscoveryClient() {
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
      };
    }
  }
}
