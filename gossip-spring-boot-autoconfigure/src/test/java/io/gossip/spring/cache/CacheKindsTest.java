package io.gossip.spring.cache;

import static io.gossip.spring.cache.CachePair.cache;
import static io.gossip.spring.cache.CachePair.keys;
import static io.gossip.spring.cache.CachePair.proxy;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.github.benmanes.caffeine.cache.Caffeine;
import java.lang.ref.WeakReference;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import javax.cache.configuration.MutableConfiguration;
import org.ehcache.config.builders.CacheConfigurationBuilder;
import org.ehcache.config.builders.ResourcePoolsBuilder;
import org.ehcache.jsr107.Eh107Configuration;
import org.ehcache.jsr107.EhcacheCachingProvider;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.cache.caffeine.CaffeineCache;
import org.springframework.cache.caffeine.CaffeineCacheManager;
import org.springframework.cache.concurrent.ConcurrentMapCache;
import org.springframework.cache.jcache.JCacheCacheManager;
import org.springframework.cache.support.SimpleCacheManager;
import org.springframework.mock.env.MockEnvironment;

@ExtendWith(OutputCaptureExtension.class)
class CacheKindsTest {

  /** A local level before a shared one, under keys of its own choice. */
  static class TwoLevels extends CaffeineCache {
    final Map<Object, Object> shared = new HashMap<>();
    private final UnaryOperator<Object> ownKey;

    TwoLevels(UnaryOperator<Object> ownKey) {
      super("prices", Caffeine.newBuilder().build());
      this.ownKey = ownKey;
    }

    @Override
    protected @Nullable Object lookup(Object key) {
      return getNativeCache().asMap().computeIfAbsent(ownKey.apply(key), own -> shared.get(key));
    }

    @Override
    public void evict(Object key) {
      shared.remove(key);
      super.evict(ownKey.apply(key));
    }

    @Override
    public void clear() {
      shared.clear();
      super.clear();
    }
  }

  private final CachePair pair = CachePair.started("prices", "user-*");
  private final Cache here = cache(pair.here, "prices");

  private Cache listed(Cache cache) {
    SimpleCacheManager manager = new SimpleCacheManager();
    manager.setCaches(List.of(cache));
    manager.initializeCaches();
    return cache(proxy(pair.there, manager), "prices");
  }

  private static void awaitCollection(WeakReference<?> reference) {
    await()
        .until(() -> {
          System.gc();
          return reference.get() == null;
        });
  }

  @Test
  void applicationGetsTheSameObjectEachTimeSoThatItCanLockIt() {
    CacheManager manager = proxy(pair.here, new CaffeineCacheManager());
    assertThat(manager.getCache("prices")).isSameAs(manager.getCache("prices"));
  }

  @Test
  void patternListsCachesThatAreCreatedLater() {
    Cache there = cache(pair.there, "user-7");
    there.put("a", 1);
    cache(pair.here, "users").evict("a");
    cache(pair.here, "user-7").evict("a");
    assertThat(keys(there)).isEmpty();
    assertThat(pair.published).hasSize(1);
  }

  @Test
  void cacheOfEachTenantIsReachedAsLongAsItLivesAndIsNotKeptAlive() {
    List<Cache> tenants =
        new ArrayList<>(
            List.of(
                new ConcurrentMapCache("prices"),
                new ConcurrentMapCache("prices"),
                new ConcurrentMapCache("prices")));
    tenants.forEach(tenant -> listed(tenant).put(List.of(1), 1));
    awaitCollection(new WeakReference<>(tenants.remove(0).getNativeCache()));

    here.evict(List.of(1));

    assertThat(tenants).allMatch(tenant -> keys(tenant).isEmpty());
  }

  @ParameterizedTest
  @ValueSource(strings = {"same", "text", "prefixed", "partly prefixed"})
  void evictionsOfOthersTouchOnlyTheLocalLevel(String keys) {
    TwoLevels levels =
        new TwoLevels(key ->
            switch (keys) {
              case "same" -> key;
              case "text" -> key.toString();
              case "partly prefixed" -> key.equals(3) ? key : "prices::" + key;
              default -> "prices::" + key;
            });
    Cache there = listed(levels);
    List<Object> all = List.of(1, List.of(2), 3);
    all.forEach(key -> levels.shared.put(key, "old"));
    all.forEach(there::get);
    all.forEach(key -> levels.shared.put(key, "new"));

    all.subList(0, 2).forEach(here::evict);

    assertThat(all)
        .map(key -> there.get(key, String.class))
        .containsExactly("new", "new", keys.endsWith("prefixed") ? "new" : "old");
    here.clear();
    assertThat(levels.shared).hasSize(3);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void ehcacheEvictsJustTheKey(boolean hasOwnConfiguration) {
    try (EhcacheCachingProvider provider = new EhcacheCachingProvider()) {
      provider
          .getCacheManager()
          .createCache(
              "prices",
              hasOwnConfiguration
                  ? Eh107Configuration.fromEhcacheCacheConfiguration(
                      CacheConfigurationBuilder.newCacheConfigurationBuilder(
                          Long.class, String.class, ResourcePoolsBuilder.heap(10)))
                  : new MutableConfiguration<Long, String>());
      Cache there =
          cache(proxy(pair.there, new JCacheCacheManager(provider.getCacheManager())), "prices");
      List.of(1L, 2L).forEach(key -> there.put(key, "old"));

      here.evict("a key of another type");
      here.evict(1L);

      assertThat(there.get(1L)).isNull();
      assertThat(there.get(2L, String.class)).isEqualTo("old");
    }
  }

  @Test
  void evictionThatOvertakesTheWriteToTheSecondLevelIsRepeated() {
    TwoLevels levels = new TwoLevels(key -> key);
    Cache there = listed(levels);
    levels.shared.put(1, "old");
    here.evict(1);
    assertThat(there.get(1, String.class)).isEqualTo("old");
    levels.shared.put(1, "new");

    pair.passSecond();

    assertThat(there.get(1, String.class)).isEqualTo("new");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void plainCacheEvictsAgainOnlyIfOneOnAServerHasItsName(boolean hasTwin) {
    Cache there = cache(pair.there, "prices");
    if (hasTwin) {
      listed(
          (Cache)
              Proxy.newProxyInstance(
                  getClass().getClassLoader(),
                  new Class<?>[] {Cache.class},
                  (proxy, method, args) -> "prices"));
    }
    here.evict(1);
    there.put(1, "loaded at once");

    pair.passSecond();

    assertThat(keys(there).isEmpty()).isEqualTo(hasTwin);
  }

  @Test
  void startSaysThatHibernatesCacheIsNotCovered(CapturedOutput output) {
    HibernateCacheWarning.check(new MockEnvironment());
    HibernateCacheWarning.check(
        new MockEnvironment()
            .withProperty("spring.jpa.properties.hibernate.cache.region.factory_class", "jcache"));
    assertThat(output.getAll()).containsOnlyOnce("does not cover Hibernate's second-level cache");
  }
}
