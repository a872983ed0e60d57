package io.gossip.spring.autoconfigure;

import io.gossip.GossipNode;
import io.gossip.spring.GossipCacheProperties;
import io.gossip.spring.cache.CacheAnnotations;
import io.gossip.spring.cache.CacheHints;
import io.gossip.spring.cache.CacheLifecycle;
import io.gossip.spring.cache.CacheManagers;
import io.gossip.spring.cache.CacheMeters;
import io.gossip.spring.cache.HibernateCacheWarning;
import io.gossip.spring.cache.TargetCacheMeters;
import io.micrometer.core.instrument.binder.MeterBinder;
import java.util.List;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.cache.metrics.CacheMeterBinderProvider;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.ImportRuntimeHints;
import org.springframework.core.env.Environment;

/** Evictions that reach all members, for the caches in {@code gossip.cache.names}. */
@AutoConfiguration(after = GossipAutoConfiguration.class)
@ConditionalOnBean(GossipNode.class)
@IfSet("gossip.cache.names")
@EnableConfigurationProperties(GossipCacheProperties.class)
@ImportRuntimeHints(CacheHints.class)
public final class GossipCacheAutoConfiguration {

  @Bean
  static CacheManagers gossipCacheManagers(Environment environment) {
    return new CacheManagers(names(environment));
  }

  @Bean
  static CacheAnnotations gossipCacheAnnotations(Environment environment) {
    return new CacheAnnotations(!names(environment).isEmpty());
  }

  @Bean
  CacheLifecycle gossipCacheLifecycle(
      CacheManagers managers,
      GossipNode node,
      ListableBeanFactory beans,
      GossipCacheProperties properties,
      Environment environment) {
    if (!properties.names().isEmpty()) {
      HibernateCacheWarning.check(environment);
    }
    return new CacheLifecycle(
        managers.caches(),
        node,
        beans,
        environment.getProperty("spring.application.name", ""),
        properties.clearOnFailure());
  }

  /** Post-processors come before the beans of properties. */
  private static List<String> names(Environment environment) {
    return Binder.get(environment)
        .bindOrCreate("gossip.cache", GossipCacheProperties.class)
        .names();
  }

  /** For applications with meters. */
  @Configuration(proxyBeanMethods = false)
  @ConditionalOnClass(MeterBinder.class)
  static class MetersConfiguration {

    @Bean
    CacheMeters gossipCacheMeters(CacheManagers managers) {
      return new CacheMeters(managers.caches());
    }
  }

  /** For applications with Spring Boot's meters of caches. */
  @Configuration(proxyBeanMethods = false)
  @ConditionalOnClass({MeterBinder.class, CacheMeterBinderProvider.class})
  static class TargetMetersConfiguration {

    @Bean
    TargetCacheMeters gossipTargetCacheMeters(
        ObjectProvider<CacheMeterBinderProvider<?>> providers) {
      return new TargetCacheMeters(providers);
    }
  }
}
