package io.gossip.spring.cache;

import static io.gossip.spring.cache.CachePair.cache;
import static io.gossip.spring.cache.CachePair.prices;
import static io.gossip.spring.cache.CachePair.proxy;
import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.cache.caffeine.CaffeineCache;
import org.springframework.cache.caffeine.CaffeineCacheManager;
import org.springframework.cache.concurrent.ConcurrentMapCache;
import org.springframework.cache.concurrent.ConcurrentMapCacheManager;

/** Applications cast a cache to read its statistics or its entries. */
class CastCachesTest {

  private final CachePair pair = CachePair.started("prices");

  @Test
  void caffeineCacheKeepsItsClassAndItsStatistics() {
    CaffeineCacheManager manager = new CaffeineCacheManager();
    manager.setCacheSpecification("recordStats");
    manager.setAllowNullValues(false);
    CaffeineCache prices = (CaffeineCache) listed(manager);

    prices.put("a", 1);
    assertThat(prices.get("a", Integer.class)).isEqualTo(1);
    prices.evict("a");

    assertThat(prices.getNativeCache().stats().hitCount()).isEqualTo(1);
    assertThat(prices.isAllowNullValues()).isFalse();
    assertThat(pair.published).containsExactly(prices("sa"));
  }

  @Test
  void asynchronousCaffeineCacheKeepsItsFutures() {
    CaffeineCacheManager manager = new CaffeineCacheManager();
    manager.setAsyncCacheMode(true);
    CaffeineCache prices = (CaffeineCache) listed(manager);

    prices.put("a", 1);

    assertThat(prices.getAsyncCache().getIfPresent("a")).isCompletedWithValue(1);
  }

  @Test
  void mapCacheKeepsItsClassAndItsEntries() {
    ConcurrentMapCache prices = (ConcurrentMapCache) listed(new ConcurrentMapCacheManager());

    prices.put("a", 1);
    prices.put("b", 2);
    prices.evict("a");

    assertThat(prices.getNativeCache()).containsOnlyKeys("b");
    assertThat(pair.published).containsExactly(prices("sa"));
  }

  @Test
  void noInheritedMethodChangesTheEntriesUnnoticed() throws NoSuchMethodException {
    for (CacheManager manager :
        List.of(new CaffeineCacheManager(), new ConcurrentMapCacheManager())) {
      Class<?> type = listed(manager).getClass();
      for (Method method : Cache.class.getMethods()) {
        assertThat(type.getMethod(method.getName(), method.getParameterTypes()))
            .matches(
                own -> own.getDeclaringClass() == type || Modifier.isFinal(own.getModifiers()));
      }
    }
  }

  private Cache listed(CacheManager manager) {
    return cache(proxy(pair.here, manager), "prices");
  }
}
