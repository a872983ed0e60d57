package common;

import io.gossip.spring.number.ClusterNumbers;
import io.gossip.spring.settings.ClusterSettings;
import org.springframework.boot.ApplicationRunner;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.cache.concurrent.ConcurrentMapCacheManager;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.env.Environment;

/** Uses the features that need no further library: settings, numbers and a shared cache. */
@Configuration(proxyBeanMethods = false)
public class Features {

  @Bean
  CacheManager caches() {
    return new ConcurrentMapCacheManager("prices");
  }

  @Bean
  ApplicationRunner features(
      ClusterSettings settings,
      Environment environment,
      ClusterNumbers numbers,
      CacheManager caches) {
    return arguments -> {
      String key = "limit." + environment.getProperty("spring.application.name");
      settings.set(key, "5");
      System.out.println("setting: " + settings.bind(key, Integer.class).get());

      numbers.set("queue", 7);

      Cache prices = caches.getCache("prices");
      prices.put("apple", 49);
      prices.evict("apple");
      System.out.println("cached: " + prices.get("apple"));
    };
  }
}
