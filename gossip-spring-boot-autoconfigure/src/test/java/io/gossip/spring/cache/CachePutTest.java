package io.gossip.spring.cache;

import static io.gossip.spring.cache.CachePair.proxy;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.CachePut;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.cache.caffeine.CaffeineCacheManager;

class CachePutTest {

  static class Prices {
    @Cacheable(cacheNames = "prices", key = "#p0", unless = "#result == 'none'")
    public String read(String item, String stored) {
      return stored;
    }

    @CachePut(cacheNames = "prices", key = "#p0")
    public String change(String item, Supplier<String> write) {
      return write.get();
    }

    @CachePut(cacheNames = "prices", key = "#p0")
    public CompletableFuture<String> changeLater(String item, CompletableFuture<String> write) {
      return write;
    }
  }

  private final CachePair pair = CachePair.started("prices");
  private final Prices here = prices(proxy(pair.here, new CaffeineCacheManager()));
  private final Prices there = prices(proxy(pair.there, new CaffeineCacheManager()));

  static Prices prices(CacheManager manager) {
    return (Prices) CachePair.cached(manager, new Prices());
  }

  @Test
  void othersEvictAndThisInstanceKeepsTheValue() {
    there.read("a", "old");
    here.read("a", "old");
    assertThat(pair.published).isEmpty();

    here.change("a", () -> "new");

    assertThat(here.read("a", "not loaded")).isEqualTo("new");
    assertThat(there.read("a", "new")).isEqualTo("new");
  }

  @Test
  void changeIsToldAfterAMissThatStoredNothingAndFromAnotherThread() {
    here.read("a", "none");
    here.change("a", () -> "new");
    CompletableFuture<String> write = new CompletableFuture<>();
    CompletableFuture<String> done = here.changeLater("b", write);
    CompletableFuture.runAsync(() -> write.complete("new")).join();

    assertThat(done).isCompleted();
    assertThat(pair.published).containsExactly(CachePair.prices("sa"), CachePair.prices("sb"));
  }

  @Test
  void ofTwoChangesAtOnceNeitherValueStays() {
    there.change(
        "a",
        () -> {
          here.change("a", () -> "second");
          return "first";
        });

    assertThat(there.read("a", "second")).isEqualTo("second");
  }

  @Test
  void resolverThatIsALambdaTellsChangesToo() {
    CacheManager manager = proxy(pair.here, new CaffeineCacheManager());
    Prices prices =
        (Prices)
            CachePair.resolved(call -> List.of(CachePair.cache(manager, "prices")), new Prices());
    prices.read("a", "none");
    prices.change("a", () -> "new");
    assertThat(pair.published).containsExactly(CachePair.prices("sa"));
  }
}
