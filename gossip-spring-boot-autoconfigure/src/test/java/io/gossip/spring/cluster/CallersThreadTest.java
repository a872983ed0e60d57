package io.gossip.spring.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.spring.Cluster;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.cloud.client.DefaultServiceInstance;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.cloud.loadbalancer.core.ServiceInstanceListSupplier;
import org.springframework.cloud.loadbalancer.support.LoadBalancerClientFactory;
import org.springframework.context.ConfigurableApplicationContext;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/** A load balancer of the application may read a thread local, such as the lane of a canary. */
@Tag("slow")
class CallersThreadTest {

  private static final Cluster cluster = new Cluster();
  private static final ConfigurableApplicationContext shop = cluster.plain(Registry.class, "shop");

  @AfterAll
  static void stop() {
    cluster.close();
  }

  @Test
  void theFirstListOfABlockingRegistryArrivesInTheCallersThread() {
    assertThat(threadOfList(shop, "stock").block()).isEqualTo(Thread.currentThread().getName());
  }

  @Test
  void anEventLoopDoesNotWaitForIt() {
    assertThat(threadOfList(shop, "books").subscribeOn(Schedulers.parallel()).block())
        .isEqualTo("gossip-look-up");
  }

  @Test
  void noSubscriberWaitsForAReactiveRegistry() {
    assertThat(threadOfList(cluster.plain(ManyLookUpsTest.Registry.class, "till"), "stock").block())
        .isEqualTo("gossip-look-up");
  }

  private static Mono<String> threadOfList(ConfigurableApplicationContext caller, String service) {
    ServiceInstanceListSupplier list =
        caller
            .getBean(LoadBalancerClientFactory.class)
            .getInstance(service, ServiceInstanceListSupplier.class);
    return Objects.requireNonNull(list)
        .get()
        .next()
        .filter(all -> !all.isEmpty())
        .map(all -> Thread.currentThread().getName());
  }

  static final class Registry implements DiscoveryClient {

    @Override
    public String description() {
      return "the other registry";
    }

    @Override
    public List<ServiceInstance> getInstances(String serviceId) {
      return List.of(new DefaultServiceInstance("old", serviceId, "127.0.0.1", 81, false));
    }

    @Override
    public List<String> getServices() {
      return List.of();
    }
  }
}
