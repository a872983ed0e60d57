package io.gossip.spring.cache;

import static io.gossip.spring.cache.CachePair.cache;
import static io.gossip.spring.cache.CachePair.keys;
import static io.gossip.spring.cache.CachePair.prices;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.gossip.spring.Cluster;
import io.gossip.spring.autoconfigure.GossipAutoConfiguration;
import io.gossip.spring.autoconfigure.GossipCacheAutoConfiguration;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.cache.actuate.endpoint.CachesEndpoint;
import org.springframework.boot.cache.autoconfigure.CacheAutoConfiguration;
import org.springframework.boot.cache.autoconfigure.metrics.CacheMetricsAutoConfiguration;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.CacheEvict;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.cache.caffeine.CaffeineCacheManager;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;

@ExtendWith(OutputCaptureExtension.class)
class CachingApplicationsTest {

  @EnableCaching
  static class Shop {
    @Cacheable("prices")
    public String price(long item) {
      return "price of " + item;
    }

    @CacheEvict("prices")
    public void change(long item) {}
  }

  @ImportAutoConfiguration({
    GossipAutoConfiguration.class,
    GossipCacheAutoConfiguration.class,
    CacheAutoConfiguration.class,
    CacheMetricsAutoConfiguration.class
  })
  static class Application {
    @Bean
    SimpleMeterRegistry meters() {
      return new SimpleMeterRegistry();
    }
  }

  @Test
  void evictionsAndFailuresReachAnotherApplicationWhoseCachesLookAsBefore(CapturedOutput output) {
    try (ConfigurableApplicationContext reader =
            start("--gossip.cache.names=prices,users", "--spring.cache.cache-names=prices,users");
        ConfigurableApplicationContext writer =
            start(
                "--gossip.cache.names=prices,pirces",
                "--gossip.seeds=127.0.0.1:" + Cluster.port(reader))) {
      assertThat(output)
          .contains("has 'pirces', but annotations and cache managers name only [prices]")
          .doesNotContain("has 'prices'", "not eligible");
      Cluster.awaitMembers(writer, 2);
      CacheCounts counts = reader.getBean(CacheManagers.class).caches().counts();
      await("the clears at the first contact")
          .atMost(Cluster.PATIENCE)
          .until(() -> counts.clears(CacheCounts.Clear.MISSED) == 2);
      CacheManager manager = reader.getBean(CaffeineCacheManager.class);
      Cache prices = cache(manager, "prices");
      List.of(1L, 1L, 2L).forEach(reader.getBean(Shop.class)::price);
      assertThat(
              reader
                  .getBean(MeterRegistry.class)
                  .get("cache.gets")
                  .tags("cache", "prices", "result", "miss")
                  .functionCounter()
                  .count())
          .isEqualTo(2);

      writer.getBean(Shop.class).change(1);
      awaitKeys(prices, 2L);

      CachesEndpoint endpoint = new CachesEndpoint(writer.getBeansOfType(CacheManager.class));
      assertThat(Objects.requireNonNull(endpoint.cache("prices", null)).getTarget())
          .contains("caffeine");
      endpoint.clearCache("prices", null);
      awaitKeys(prices);

      prices.put(-1L, "stays");
      prices.put(39L, "waits at the shutdown");
      LongStream.range(0, 40).forEach(writer.getBean(Shop.class)::change);
      writer.stop();
      awaitKeys(prices, -1L);

      Cluster.awaitMembers(reader, 1);
      Cache ofWriter = cache(writer.getBean(CacheManager.class), "prices");
      ofWriter.put(1L, "stored while no eviction could arrive");
      writer.start();
      assertThat(keys(ofWriter)).isEmpty();

      await()
          .atMost(Cluster.PATIENCE)
          .until(() ->
              Cluster.node(reader).members().members().stream()
                      .filter(member -> member.state().containsKey(CacheClears.STATE_KEY))
                      .count()
                  == 2);
      await("the clears at the second contact")
          .atMost(Cluster.PATIENCE)
          .until(() -> counts.clears(CacheCounts.Clear.MISSED) == 4);
      cache(manager, "users").put(1L, "the writer has no such cache");
      prices.put(1L, "its eviction may die with the writer");
      Cluster.node(writer).stop();
      awaitKeys(prices);
      assertThat(keys(cache(manager, "users"))).containsExactly(1L);

      prices.put(1L, "stored while the writer was thought dead");
      Cluster.node(writer).start();
      awaitKeys(prices);
      await("one clear for the failure and one for the return")
          .atMost(Cluster.PATIENCE)
          .until(() -> counts.clears(CacheCounts.Clear.FAILURE) == 2);
    }
  }

  private static void awaitKeys(Cache cache, Object... expected) {
    await()
        .atMost(Cluster.PATIENCE)
        .pollInterval(Duration.ofMillis(5))
        .untilAsserted(() -> assertThat(keys(cache)).containsExactly(expected));
  }

  private static ConfigurableApplicationContext start(String... args) {
    return new SpringApplicationBuilder(Shop.class, Application.class)
        .web(WebApplicationType.NONE)
        .registerShutdownHook(false)
        .properties(
            "spring.application.name=shop",
            "spring.main.banner-mode=off",
            "spring.cache.type=caffeine",
            "spring.cache.caffeine.spec=recordStats",
            "gossip.profile=local",
            "gossip.bind.host=127.0.0.1",
            "gossip.bind.port=0",
            "gossip.shutdown.drain-delay=0s")
        .run(args);
  }
}
