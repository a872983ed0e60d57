package io.gossip.spring.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.spring.Cluster;
import jakarta.servlet.Filter;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.cloud.client.DefaultServiceInstance;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.cloud.client.loadbalancer.LoadBalancerClient;
import org.springframework.cloud.loadbalancer.core.ServiceInstanceListSupplier;
import org.springframework.cloud.loadbalancer.support.LoadBalancerClientFactory;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/** The thread that calls a service may hold a lock, or a thread local that its balancer reads. */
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

  @Test
  void aServletFilterFindsServicesInARegistryWhoseClientIsCreatedOnDemand() {
    Filtered filtered = cluster.web(Filtered.class, "gate").getBean(Filtered.class);

    assertThat(filtered.found)
        .extracting(ServiceInstance::getServiceId)
        .containsExactly("auth", "keys");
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

  /** The web server creates its filters under Spring's lock for singletons. */
  static class Filtered {
    final List<ServiceInstance> found = new ArrayList<>();

    @Bean
    Filter tokens(LoadBalancerClient balancer, DiscoveryClient discovery) {
      found.add(Objects.requireNonNull(balancer.choose("auth")));
      found.addAll(discovery.getInstances("keys"));
      return (request, response, chain) -> chain.doFilter(request, response);
    }

    /** As Eureka's client does, it needs a further singleton at its first request. */
    @Bean
    DiscoveryClient registry(BeanFactory beans) {
      return new Registry() {
        @Override
        public List<ServiceInstance> getInstances(String serviceId) {
          beans.getBean("connection");
          return super.getInstances(serviceId);
        }
      };
    }

    @Bean
    Object connection() {
      return new Object();
    }
  }

  static class Registry implements DiscoveryClient {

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
