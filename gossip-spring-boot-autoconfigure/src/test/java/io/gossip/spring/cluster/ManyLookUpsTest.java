package io.gossip.spring.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.spring.Cluster;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CountDownLatch;
import java.util.function.Function;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.cloud.client.DefaultServiceInstance;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.discovery.ReactiveDiscoveryClient;
import org.springframework.cloud.client.loadbalancer.LoadBalancerClient;
import org.springframework.cloud.client.loadbalancer.Response;
import org.springframework.cloud.loadbalancer.support.LoadBalancerClientFactory;
import org.springframework.context.ConfigurableApplicationContext;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/** More look-ups at once than Reactor has threads for blocking work. */
@Tag("slow")
class ManyLookUpsTest {

  private static final int THREADS = Schedulers.DEFAULT_BOUNDED_ELASTIC_SIZE;
  private static final int MANY = THREADS + 200;

  private static final Cluster cluster = new Cluster();
  private static final ConfigurableApplicationContext shop = cluster.plain(Registry.class, "shop");

  private final ReactiveDiscoveryClient discovery = shop.getBean(ReactiveDiscoveryClient.class);

  @AfterAll
  static void stop() {
    cluster.close();
  }

  @Test
  void allServicesOfARegistryThatNeedsTheseThreadsAreFound() {
    assertAllAtOnce(MANY, i -> discovery.getInstances("service-" + i).hasElements());
  }

  @Test
  void soAreTheyIfEachResultWaitsForAFurtherLookUp() {
    assertAllAtOnce(
        MANY,
        i ->
            discovery
                .getInstances("outer-" + i)
                .next()
                .map(outer -> discovery.getInstances("inner-" + i).blockFirst() != null));
  }

  @Test
  void allFirstCallsToOneOfItsServicesGetAnInstance() {
    var balancer =
        Objects.requireNonNull(shop.getBean(LoadBalancerClientFactory.class).getInstance("stock"));

    assertAllAtOnce(MANY, i -> Mono.from(balancer.choose()).map(Response::hasServer));
  }

  @Test
  void blockingCallsInAllOfTheseThreadsLearnThatAServiceHasNoInstance() {
    LoadBalancerClient balancer = cluster.plain("alone").getBean(LoadBalancerClient.class);
    CountDownLatch busy = new CountDownLatch(THREADS);

    assertAllAtOnce(
        THREADS,
        i ->
            Mono.fromCallable(
                    () -> {
                      busy.countDown();
                      busy.await();
                      return balancer.choose("missing") == null;
                    })
                .subscribeOn(Schedulers.boundedElastic()));
  }

  private static void assertAllAtOnce(int count, Function<Integer, Mono<Boolean>> lookUp) {
    assertThat(Flux.range(0, count).flatMap(lookUp, count).collectList().block(Cluster.PATIENCE))
        .hasSize(count)
        .containsOnly(true);
  }

  /** Has one instance of each service. It answers in Reactor's threads, as Consul's client does. */
  static final class Registry implements ReactiveDiscoveryClient {

    @Override
    public String description() {
      return "the other registry";
    }

    @Override
    public Flux<ServiceInstance> getInstances(String serviceId) {
      return Flux.<ServiceInstance>just(
              new DefaultServiceInstance("old", serviceId, "127.0.0.1", 81, false))
          .subscribeOn(Schedulers.boundedElastic())
          .delaySubscription(Duration.ofMillis(100));
    }

    @Override
    public Flux<String> getServices() {
      return Flux.empty();
    }
  }
}
