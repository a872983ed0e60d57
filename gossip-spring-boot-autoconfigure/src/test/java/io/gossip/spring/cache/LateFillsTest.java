package io.gossip.spring.cache;

import static io.gossip.spring.cache.CachePair.cache;
import static io.gossip.spring.cache.CachePair.keys;
import static io.gossip.spring.cache.CachePair.prices;
import static io.gossip.spring.cache.CachePair.proxy;
import static java.util.concurrent.CompletableFuture.completedFuture;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.github.benmanes.caffeine.cache.Caffeine;
import io.gossip.spring.Cluster;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.cache.caffeine.CaffeineCacheManager;
import org.springframework.cache.concurrent.ConcurrentMapCacheManager;
import reactor.core.publisher.Mono;

class LateFillsTest {

  private final CachePair pair = CachePair.started("prices");

  static class Prices {
    @Cacheable(cacheNames = "prices", key = "'a'")
    public String plain(Supplier<String> load) {
      return load.get();
    }

    @Cacheable(cacheNames = "prices", key = "'a'", sync = true)
    public String sync(Supplier<String> load) {
      return load.get();
    }

    @Cacheable(cacheNames = "prices", key = "'a'")
    public CompletableFuture<String> future(CompletableFuture<String> load) {
      return load;
    }

    @Cacheable(cacheNames = "prices", key = "'a'", sync = true)
    public CompletableFuture<String> syncFuture(CompletableFuture<String> load) {
      return load;
    }

    @Cacheable(cacheNames = "prices", key = "'a'")
    public Mono<String> mono(CompletableFuture<String> load) {
      return Mono.fromFuture(load);
    }
  }

  static List<CacheManager> managers() {
    CaffeineCacheManager caffeine = new CaffeineCacheManager();
    caffeine.setAsyncCacheMode(true);
    return List.of(new ConcurrentMapCacheManager(), caffeine);
  }

  @ParameterizedTest
  @MethodSource("managers")
  void aValueWhoseLoadingBeganBeforeAnEvictionOrAClearIsNotStored(CacheManager manager) {
    Prices prices = cached(manager);
    for (Function<Supplier<String>, String> method :
        List.<Function<Supplier<String>, String>>of(prices::plain, prices::sync)) {
      arrive();
      assertThat(method.apply(() -> oldAfter("sa"))).isEqualTo("old");
      assertThat(method.apply(this::oldAfter)).isEqualTo("old");
      assertThat(method.apply(() -> "new")).isEqualTo("new");
      assertThat(method.apply(() -> "not loaded")).isEqualTo("new");
    }
    assertThat(pair.here.counts().lateFills.sum()).isEqualTo(4);
  }

  @ParameterizedTest
  @MethodSource("managers")
  void theEvictionOfAnotherKeyDropsNothing(CacheManager manager) {
    Prices prices = cached(manager);
    prices.plain(() -> oldAfter("sb"));
    assertThat(prices.plain(() -> "not loaded")).isEqualTo("old");
  }

  @ParameterizedTest
  @MethodSource("managers")
  void aSlowFutureDoesNotOverwriteOneThatBeganAfterTheEviction(CacheManager manager) {
    Prices prices = cached(manager);
    for (UnaryOperator<CompletableFuture<String>> method :
        List.<UnaryOperator<CompletableFuture<String>>>of(
            prices::future, prices::syncFuture, load -> prices.mono(load).toFuture())) {
      arrive();
      CompletableFuture<String> slow = new CompletableFuture<>();
      CompletableFuture<String> first = method.apply(slow);
      arrive("sa");
      assertThat(method.apply(completedFuture("new"))).isCompletedWithValue("new");
      assertThat(method.apply(completedFuture("not loaded"))).isCompletedWithValue("new");
      CompletableFuture.runAsync(() -> slow.complete("old")).join();
      assertThat(first).isCompletedWithValue("old");
      assertThat(method.apply(completedFuture("new"))).isCompletedWithValue("new");
    }
  }

  @ParameterizedTest
  @MethodSource("managers")
  void callersShareALoadAndAFailedOneIsNotKept(CacheManager manager) {
    Prices prices = cached(manager);
    assertThatThrownBy(() ->
            prices.sync(() -> {
              throw new IllegalStateException("down");
            }))
        .hasMessage("down");
    assertThat(prices.syncFuture(CompletableFuture.failedFuture(new IllegalStateException())))
        .isCompletedExceptionally();
    CompletableFuture<String> slow = new CompletableFuture<>();
    prices.syncFuture(slow).cancel(true);
    CompletableFuture<String> second = prices.syncFuture(completedFuture("not loaded"));
    slow.complete("one");
    assertThat(second).isCompletedWithValue("one");
  }

  @Test
  void secondSubscriptionNeitherStoresAnEvictedValueNorTellsOfAChange() {
    Prices prices = cached(new ConcurrentMapCacheManager());
    Mono<String> old = prices.mono(completedFuture("old"));
    old.block();
    arrive("sa");
    old.block();
    assertThat(prices.plain(() -> "new")).isEqualTo("new");
    assertThat(pair.published).isEmpty();
  }

  @Test
  void threadsLoadEachKeyOnce() {
    Cache cache = cache(proxy(pair.here, new CaffeineCacheManager()), "prices");
    AtomicInteger loads = new AtomicInteger();
    inThreads(
        () -> IntStream.range(0, 5_000).forEach(key -> cache.get(key, loads::incrementAndGet)));
    assertThat(loads).hasValue(5_000);
  }

  @Test
  void codeThatAsksTheManagerForEachStepIsGuardedToo() {
    CacheManager manager = proxy(pair.here, new CaffeineCacheManager());
    assertThat(cache(manager, "prices").get("a")).isNull();
    assertThat(cache(manager, "prices").get("b", String.class)).isNull();
    arrive("sa", "sb");
    cache(manager, "prices").put("a", "old");
    cache(manager, "prices").putIfAbsent("b", "old");
    assertThat(keys(cache(manager, "prices"))).isEmpty();
  }

  @Test
  void aPutAfterAnOwnEvictionIsStored() {
    Cache cache = cache(pair.here, "prices");
    assertThat(cache.get("a")).isNull();
    cache.evict("a");
    cache.put("a", "new");
    assertThat(cache.get("a", String.class)).isEqualTo("new");
  }

  @Test
  void aClearAlsoDropsWhatTheLoaderOfTheCacheIsLoading() {
    CaffeineCacheManager manager = new CaffeineCacheManager();
    manager.setCaffeine(Caffeine.newBuilder().maximumSize(10));
    manager.setCacheLoader(key -> oldAfter());
    Cache cache = cache(proxy(pair.here, manager), "prices");
    assertThat(cache.get("a", String.class)).isEqualTo("old");
    assertThat(keys(cache)).isEmpty();
  }

  private static void inThreads(Runnable work) {
    IntStream.range(0, 4)
        .mapToObj(index -> CompletableFuture.runAsync(work, task -> new Thread(task).start()))
        .toList()
        .forEach(CompletableFuture::join);
  }

  private String oldAfter(String... keys) {
    arrive(keys);
    return "old";
  }

  /** Lets an eviction arrive on another thread. It must not wait for a load. */
  private void arrive(String... keys) {
    assertThat(
            CompletableFuture.runAsync(
                () -> pair.here.apply(new Eviction("prices", List.of(keys)))))
        .succeedsWithin(Cluster.PATIENCE);
  }

  private Prices cached(CacheManager manager) {
    return (Prices) CachePair.cached(proxy(pair.here, manager), new Prices());
  }
}
