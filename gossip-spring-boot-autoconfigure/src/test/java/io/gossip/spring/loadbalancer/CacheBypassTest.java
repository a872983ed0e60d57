package io.gossip.spring.loadbalancer;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.membership.Membership;
import io.gossip.spring.discovery.GossipServiceInstance;
import io.gossip.spring.discovery.ListedMember;
import io.gossip.spring.discovery.ServiceInstances;
import io.gossip.spring.service.GossipServices;
import io.gossip.spring.service.Members;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.springframework.cache.Cache;
import org.springframework.cloud.client.DefaultServiceInstance;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.loadbalancer.cache.DefaultLoadBalancerCacheManager;
import org.springframework.cloud.loadbalancer.cache.LoadBalancerCacheProperties;
import org.springframework.cloud.loadbalancer.core.CachingServiceInstanceListSupplier;
import org.springframework.cloud.loadbalancer.core.ServiceInstanceListSupplier;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;

class CacheBypassTest {

  private static final List<ServiceInstance> FOREIGN =
      List.of(new DefaultServiceInstance("foreign", "stock", "10.0.0.9", 90, false));
  private static final Membership VIEW =
      Members.view(Members.member("self", Map.of()), Members.serving("a", "stock", 81));
  private static final List<ServiceInstance> OURS =
      new ServiceInstances(new GossipServices(() -> VIEW, true)).all("stock");

  private final Cache cache = cache();

  private static Cache cache() {
    Cache cache =
        new CacheBypass(new DefaultLoadBalancerCacheManager(new LoadBalancerCacheProperties()))
            .getCache(CachingServiceInstanceListSupplier.SERVICE_INSTANCE_CACHE_NAME);
    assertThat(cache).isNotNull();
    return cache;
  }

  @Test
  void aLookupThatBeganBeforeAnInstanceLeftCannotCacheIt() {
    cache.put("stock", OURS); // comes after the instance has gone
    assertThat(cache.get("stock")).isNull();
    assertThat((Object) cache.get("stock", List.class)).isNull();
  }

  @Test
  void instancesOfTheClusterAreLookedUpEachTime() {
    assertThat(cache.get("stock", () -> OURS)).isSameAs(OURS);
    assertThat(cache.get("stock", () -> FOREIGN)).isSameAs(FOREIGN);
  }

  @Test
  void aMemberInTheClassOfAnotherRegistryIsNotCachedEither() {
    class Listed extends DefaultServiceInstance implements ListedMember {
      Listed() {
        super("a", "STOCK", "10.0.0.1", 81, false);
      }

      @Override
      public GossipServiceInstance gossipInstance() {
        return (GossipServiceInstance) OURS.get(0);
      }
    }

    cache.put("stock", List.of(new Listed()));

    assertThat(cache.get("stock")).isNull();
  }

  @Test
  void instancesOfOtherRegistriesAreStillCached() {
    cache.put("stock", FOREIGN);
    assertThat((Object) cache.get("stock", List.class)).isEqualTo(FOREIGN);
    assertThat(cache.get("stock", () -> OURS)).isEqualTo(FOREIGN);
    cache.evict("stock");
    assertThat(cache.get("stock")).isNull();
  }

  @Test
  void aListThatAsksForCachingWorksIfTheCacheIsSwitchedOff() {
    Caller.with(CachedList.class)
        .withPropertyValues("spring.cloud.loadbalancer.cache.enabled=false")
        .run(context -> assertThat(Caller.listed(context)).hasSize(1));
  }

  static class CachedList {

    @Bean
    ServiceInstanceListSupplier list(ConfigurableApplicationContext context) {
      return ServiceInstanceListSupplier.builder()
          .withBase(new OneInstance("stock"))
          .withCaching()
          .build(context);
    }
  }
}
