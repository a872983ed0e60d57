package io.gossip.spring.cache;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.core.env.Environment;
import org.springframework.util.ClassUtils;

/**
 * Says at the start that Hibernate's second-level cache is not covered. Hibernate does not use
 * Spring's cache managers.
 */
public final class HibernateCacheWarning {

  private static final String PREFIX = "spring.jpa.properties.hibernate.cache.";
  private static final Logger log = LoggerFactory.getLogger(HibernateCacheWarning.class);

  private HibernateCacheWarning() {}

  /** Warns if that cache is on. Hibernate switches it on by itself if it finds a provider. */
  public static void check(Environment environment) {
    boolean hasProvider =
        environment.containsProperty(PREFIX + "region.factory_class")
            || ClassUtils.isPresent(
                "org.hibernate.cache.jcache.internal.JCacheRegionFactory", null);
    if (Boolean.parseBoolean(
        environment.getProperty(PREFIX + "use_second_level_cache", String.valueOf(hasProvider)))) {
      log.warn(
          "{} does not cover Hibernate's second-level cache, even if it names a region: if that cache is local, other instances keep entities that this one changes. Cache only entities that never change there, and others with @Cacheable on a method",
          SharedCaches.PROPERTY);
    }
  }
}
