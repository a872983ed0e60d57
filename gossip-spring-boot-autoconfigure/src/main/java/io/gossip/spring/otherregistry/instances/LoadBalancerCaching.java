package io.gossip.spring.otherregistry.instances;

import java.time.Duration;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.Environment;

/** The application's settings for the cache of Spring Cloud's load balancer. */
public final class LoadBalancerCaching {

  private static final String PREFIX = "spring.cloud.loadbalancer.cache.";

  private LoadBalancerCaching() {}

  /** Returns how long an answer of a registry may be used; {@code null} if that is not set. */
  public static @Nullable Duration maxAge(Environment environment) {
    Binder binder = Binder.get(environment);
    return binder.bind(PREFIX + "enabled", Boolean.class).orElse(true)
        ? binder.bind(PREFIX + "ttl", Duration.class).orElse(null)
        : Duration.ZERO;
  }
}
