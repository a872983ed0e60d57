package io.gossip.spring.cache;

import static io.gossip.spring.cache.CachePair.cache;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.spring.autoconfigure.GossipAutoConfiguration;
import io.gossip.spring.autoconfigure.GossipCacheAutoConfiguration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.AnnotationCacheOperationSource;
import org.springframework.cache.annotation.CachePut;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.cache.caffeine.CaffeineCacheManager;
import org.springframework.cache.concurrent.ConcurrentMapCacheManager;
import org.springframework.cache.interceptor.CacheInterceptor;
import org.springframework.cache.interceptor.CacheOperationSource;
import org.springframework.cache.interceptor.CacheResolver;
import org.springframework.cache.support.SimpleCacheManager;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Primary;

/**
 * A put of an annotation is a change however Spring finds the cache, and one of the code is not.
 */
class AnnotatedPutsTest {

  static class Prices {

    private final CacheManager manager;

    Prices(CacheManager manager) {
      this.manager = manager;
    }

    @CachePut(cacheNames = "prices")
    public String byDefault(String item) {
      return "new";
    }

    @CachePut(cacheNames = "prices", cacheManager = "second")
    public String byManager(String item) {
      return "new";
    }

    @CachePut(cacheNames = "prices", cacheResolver = "decorating")
    public String byResolver(String item) {
      return "new";
    }

    @CachePut(cacheNames = "prices", cacheManager = "keeping", key = "#p0")
    public CompletableFuture<String> later(String item, CompletableFuture<String> price) {
      return price;
    }

    @javax.cache.annotation.CachePut(cacheName = "prices")
    public void byJCache(String item, @javax.cache.annotation.CacheValue String price) {}

    @Cacheable("prices")
    public String warming(String item) {
      cache(manager, "prices").put("warm", "old");
      return "old";
    }
  }

  record Managers() {
    @Bean
    @Primary
    CacheManager first() {
      return new CaffeineCacheManager();
    }

    @Bean
    CacheManager second() {
      return new ConcurrentMapCacheManager();
    }

    @Bean
    CacheManager keeping(CacheManager first) {
      SimpleCacheManager manager = new SimpleCacheManager();
      manager.setCaches(List.of(cache(first, "prices")));
      return manager;
    }

    @Bean
    CacheResolver decorating(CacheManager manager) {
      return call -> List.of((Cache) new ProxyFactory(cache(manager, "prices")).getProxy());
    }
  }

  @EnableCaching
  static class WithAdvisors {
    @Bean
    Prices prices(CacheManager manager) {
      return new Prices(manager);
    }
  }

  /** Like AspectJ, it calls Spring's aspect without an advisor. */
  record WithoutAdvisors() {
    @Bean
    CacheOperationSource operations() {
      return new AnnotationCacheOperationSource();
    }

    @Bean
    CacheInterceptor aspect(CacheOperationSource operations) {
      CacheInterceptor aspect = new CacheInterceptor();
      aspect.setCacheOperationSource(operations);
      return aspect;
    }

    @Bean
    Prices prices(CacheManager manager, CacheInterceptor aspect) {
      ProxyFactory factory = new ProxyFactory(new Prices(manager));
      factory.addAdvice(aspect);
      return (Prices) factory.getProxy();
    }
  }

  @Test
  void eachAnnotationTellsAndTheAnnotatedMethodItselfDoesNot() {
    application(WithAdvisors.class)
        .run(context -> {
          Prices prices = context.getBean(Prices.class);
          CachePair others = listen(context);

          prices.warming("read");
          cache(context.getBean(CacheManager.class), "prices").put("own", "old");
          prices.byDefault("a");
          prices.byManager("b");
          prices.byResolver("c");
          prices.byJCache("d", "new");

          assertThat(
                  others.published.stream()
                      .flatMap(List::stream)
                      .flatMap(each -> each.keys().stream()))
              .containsExactly("sa", "sb", "sc", "sd");
        });
  }

  @Test
  void putAtTheEndOfAFutureTellsAlsoIfAManagerKeepsTheCacheOfAnother() {
    application(WithAdvisors.class)
        .run(context -> {
          CachePair others = listen(context);
          CompletableFuture<String> price = new CompletableFuture<>();

          CompletableFuture<String> stored = context.getBean(Prices.class).later("a", price);
          price.complete("new");

          assertThat(stored).isCompletedWithValue("new");
          assertThat(others.published.stream().flatMap(List::stream).map(Eviction::keys))
              .containsExactly(List.of("sa"));
        });
  }

  @Test
  void withoutAdvisorsEachCachePutStillTells() {
    application(WithoutAdvisors.class)
        .run(context -> {
          Prices prices = context.getBean(Prices.class);
          CachePair others = listen(context);

          prices.warming("read");
          others.published.clear();
          prices.byDefault("a");
          prices.byManager("b");
          prices.byResolver("c");

          assertThat(
                  others.published.stream()
                      .flatMap(List::stream)
                      .flatMap(each -> each.keys().stream()))
              .containsExactly("sa", "sb", "sc");
        });
  }

  private static CachePair listen(ApplicationContext context) {
    CachePair pair = new CachePair("prices");
    context.getBean(CacheManagers.class).caches().sender().start(pair);
    return pair;
  }

  private static ApplicationContextRunner application(Class<?> beans) {
    return new ApplicationContextRunner()
        .withConfiguration(
            AutoConfigurations.of(
                GossipAutoConfiguration.class, GossipCacheAutoConfiguration.class))
        .withUserConfiguration(Managers.class, beans)
        .withPropertyValues(
            "spring.application.name=shop",
            "gossip.cache.names=prices",
            "gossip.bind.host=127.0.0.1",
            "gossip.bind.port=0",
            "gossip.shutdown.drain-delay=0s");
  }
}
