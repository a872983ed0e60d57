package io.gossip.spring.cache;

import static io.gossip.spring.cache.CachePair.cache;
import static io.gossip.spring.cache.CachePair.keys;
import static io.gossip.spring.cache.CachePair.prices;
import static io.gossip.spring.cache.CachePair.proxy;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.beans.factory.support.StaticListableBeanFactory;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.cache.caffeine.CaffeineCacheManager;
import org.springframework.cache.concurrent.ConcurrentMapCacheManager;
import org.springframework.cache.interceptor.CacheInterceptor;
import org.springframework.cache.support.CompositeCacheManager;
import org.springframework.cache.support.NoOpCacheManager;
import org.springframework.cache.support.SimpleCacheManager;
import org.springframework.cloud.loadbalancer.cache.DefaultLoadBalancerCacheManager;
import org.springframework.cloud.loadbalancer.cache.LoadBalancerCacheProperties;

@ExtendWith(OutputCaptureExtension.class)
class CacheManagersTest {

  private final CachePair pair = CachePair.started("prices");

  @Test
  void anUnknownNameFailsWithTheNamesThatExist() {
    assertThatThrownBy(() -> check(new CaffeineCacheManager("price", "users")))
        .hasMessageContainingAll("gossip.cache.names", "[price, users]", "'prices'");
  }

  @Test
  void aCacheThatIsNotLocalFailsWithItsClass() {
    Cache remote =
        (Cache)
            Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {Cache.class},
                (proxy, method, args) -> "prices");
    SimpleCacheManager manager = new SimpleCacheManager();
    manager.setCaches(List.of(remote));
    manager.initializeCaches();
    assertThatThrownBy(() -> check(manager))
        .hasMessageContainingAll("must name local caches", remote.getClass().getName());
  }

  @Test
  void anApplicationWithoutAManagerOfItsOwnIsWarned(CapturedOutput output) {
    check(new DefaultLoadBalancerCacheManager(new LoadBalancerCacheProperties()));
    assertThat(output).contains("has no effect", "@EnableCaching");
  }

  @Test
  void anApplicationWithCachingSwitchedOffStillTells() {
    CacheManager manager = check(new NoOpCacheManager());
    assertThat(cache(manager, "prices").retrieve("a", () -> CompletableFuture.completedFuture(1)))
        .isCompletedWithValue(1);
    cache(manager, "prices").evict("a");
    assertThat(pair.published).containsExactly(prices("sa"));
  }

  @Test
  void aFinalManagerAndACompositeOfBeansTellOnce() {
    final class Own extends ConcurrentMapCacheManager {}
    cache(check(new CompositeCacheManager(proxy(pair.here, new Own()))), "prices").evict("a");
    assertThat(pair.published).containsExactly(prices("sa"));
  }

  @Test
  void aResetIsToldAndEvictionsReachTheCachesFromBeforeAndAfterIt() {
    CacheManager manager = check(new CaffeineCacheManager());
    Cache before = cache(manager, "prices");
    manager.resetCaches();
    List<Cache> both = List.of(before, cache(manager, "prices"));
    both.forEach(cache -> cache.put("a", 1));
    pair.here.apply(Eviction.clear("prices"));
    assertThat(both).allMatch(cache -> keys(cache).isEmpty());
    assertThat(pair.published).containsExactly(prices());
  }

  @Test
  void anEvictionThatArrivesAtACacheWrappedTwiceIsNotToldAgain() {
    Cache hidden = (Cache) new ProxyFactory(cache(pair.here, "prices")).getProxy();
    SimpleCacheManager manager = new SimpleCacheManager();
    manager.setCaches(List.of(hidden));
    manager.initializeCaches();
    Cache twice = cache(check(manager), "prices");
    twice.put("a", 1);
    pair.here.apply(Eviction.clear("prices"));
    assertThat(keys(twice)).isEmpty();
    assertThat(pair.published).isEmpty();
  }

  @Test
  void theProxyClassThatIsBuiltAheadOfTimeIsTheOneInUse() {
    assertThat(
            new CacheManagers(List.of()).determineBeanType(CaffeineCacheManager.class, "manager"))
        .isEqualTo(proxy(pair.here, new CaffeineCacheManager()).getClass());
  }

  private CacheManager check(CacheManager manager) {
    CacheManager proxy = proxy(pair.here, manager);
    DefaultListableBeanFactory beans = new DefaultListableBeanFactory();
    beans.registerSingleton("manager", proxy);
    CacheNames.check(pair.here.names(), beans, CachedMethods.in(beans));
    return proxy;
  }

  @Test
  void annotationsThatUseAManagerThatIsNoBeanFailTheStart() {
    CacheInterceptor annotations = new CacheInterceptor();
    annotations.setCacheManager(new ConcurrentMapCacheManager());
    assertThatThrownBy(() ->
            CacheNames.checkManagerOfAnnotations(
                Set.of("prices"),
                new StaticListableBeanFactory(Map.of("annotations", annotations))))
        .hasMessageContaining("CachingConfigurer");
  }
}
