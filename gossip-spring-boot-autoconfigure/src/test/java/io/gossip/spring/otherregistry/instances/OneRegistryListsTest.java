package io.gossip.spring.otherregistry.instances;

import static io.gossip.spring.loadbalancer.Caller.bean;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.spring.loadbalancer.Caller;
import io.gossip.spring.loadbalancer.GossipServiceInstanceListSupplier;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.loadbalancer.core.DelegatingServiceInstanceListSupplier;
import org.springframework.cloud.loadbalancer.core.RetryAwareServiceInstanceListSupplier;
import org.springframework.cloud.loadbalancer.core.ServiceInstanceListSupplier;
import org.springframework.cloud.zookeeper.discovery.ListOfOneRegistry;
import org.springframework.cloud.zookeeper.discovery.ListOfOneRegistryConfiguration;
import reactor.core.publisher.Flux;

class OneRegistryListsTest {

  @Test
  void theListOfOneRegistryIsReplacedByThatOfAll() {
    Caller.with(ListOfOneRegistryConfiguration.class)
        .run(context ->
            assertThat(bean(context, ServiceInstanceListSupplier.class))
                .isInstanceOf(GossipServiceInstanceListSupplier.class));
  }

  @Test
  void aListOfTheApplicationStaysEvenIfItIsBasedOnThatOfOneRegistry() {
    Caller.with(Around.class)
        .withPropertyValues("spring.cloud.loadbalancer.retry.enabled=true")
        .run(context ->
            assertThat(bean(context, ServiceInstanceListSupplier.class))
                .isInstanceOfSatisfying(
                    RetryAwareServiceInstanceListSupplier.class,
                    list -> assertThat(list.getDelegate()).isExactlyInstanceOf(Around.class)));
  }

  static final class Around extends DelegatingServiceInstanceListSupplier {

    Around() {
      super(new ListOfOneRegistry());
    }

    @Override
    public Flux<List<ServiceInstance>> get() {
      return delegate.get();
    }
  }
}
