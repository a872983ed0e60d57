package io.gossip.spring.otherregistry.instances;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.gossip.membership.Member;
import io.gossip.membership.Membership;
import io.gossip.spring.service.GossipServices;
import io.gossip.spring.service.Members;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.cloud.client.DefaultServiceInstance;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.cloud.client.loadbalancer.LoadBalancerClient;
import org.springframework.context.ApplicationContext;

class CheckedOtherInstancesTest {

  private static final Member SELF = Members.member("self", Map.of());

  @Test
  void healthChecksIncludeTheInstancesOfAnotherRegistry() {
    AtomicReference<Membership> view =
        new AtomicReference<>(Members.view(SELF, Members.serving("near", "stock", 81)));
    new ApplicationContextRunner()
        .withUserConfiguration(Application.class)
        .withBean(GossipServices.class, () -> new GossipServices(view::get, true))
        .withBean("otherRegistry", DiscoveryClient.class, OtherRegistry::new)
        .withPropertyValues(
            "gossip.cluster-name=test-" + UUID.randomUUID(),
            "gossip.bind.host=127.0.0.1",
            "gossip.bind.port=0",
            "spring.cloud.loadbalancer.retry.enabled=false",
            "spring.cloud.loadbalancer.configurations=health-check",
            "spring.cloud.loadbalancer.health-check.path.stock=")
        .run(context -> {
          await().untilAsserted(() -> assertThat(picks(context, 4)).containsOnly("near", "other"));
          view.set(Members.view(SELF));
          assertThat(picks(context, 2)).containsOnly("other");
        });
  }

  private static List<String> picks(ApplicationContext context, int count) {
    LoadBalancerClient client = context.getBean(LoadBalancerClient.class);
    return Stream.generate(() -> client.choose("stock"))
        .limit(count)
        .map(picked -> picked == null ? "none" : String.valueOf(picked.getInstanceId()))
        .toList();
  }

  @EnableAutoConfiguration
  static class Application {}

  private static final class OtherRegistry implements DiscoveryClient {
    @Override
    public String description() {
      return "the other registry";
    }

    @Override
    public List<ServiceInstance> getInstances(String service) {
      return List.of(new DefaultServiceInstance("other", service, "127.0.0.1", 83, false));
    }

    @Override
    public List<String> getServices() {
      return List.of("stock");
    }
  }
}
