package io.gossip.spring.cache;

import static io.gossip.spring.cache.CachePair.cache;
import static io.gossip.spring.cache.CachePair.keys;
import static io.gossip.spring.cache.CachePair.proxy;
import static org.awaitility.Awaitility.await;

import io.gossip.membership.NodeId;
import io.gossip.message.ReceivedMessage;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.springframework.cache.Cache;
import org.springframework.cache.caffeine.CaffeineCacheManager;

class SlowLoaderTest {

  @Test
  void loaderOfOneCacheDelaysNoEvictionOfAnother() {
    SharedCaches caches =
        new SharedCaches(
            List.of("prices", "slow"),
            System::nanoTime,
            (task, delay) -> {},
            EvictionQueue.threads());
    EvictionReceiver receiver = new EvictionReceiver(caches, new CacheClears(caches));
    CompletableFuture<Void> isLoading = new CompletableFuture<>();
    CompletableFuture<String> row = new CompletableFuture<>();
    CaffeineCacheManager manager = new CaffeineCacheManager();
    manager.setCacheLoader(key -> {
      if (key.equals("a")) {
        isLoading.complete(null);
        return row.join();
      }
      return "quick";
    });
    Cache slow = cache(proxy(caches, manager), "slow");
    Cache prices = cache(proxy(caches, manager), "prices");
    prices.put("b", "old");
    slow.put("b", "old");
    CompletableFuture<?> load =
        CompletableFuture.runAsync(() -> slow.get("a"), task -> new Thread(task).start());
    try {
      isLoading.join();
      byte[] payload =
          Eviction.write(
              List.of(
                  new Eviction("slow", List.of("sa", "sb")),
                  new Eviction("prices", List.of("sb"))));

      CompletableFuture.runAsync(() ->
          receiver.onMessage(
              new ReceivedMessage(
                  new NodeId("other"), false, Eviction.MESSAGE, payload, Duration.ZERO)));

      await().until(() -> keys(prices).isEmpty());
    } finally {
      row.complete("old");
    }
    load.join();
    await().until(() -> keys(slow).isEmpty());
  }
}
