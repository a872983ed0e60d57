package io.gossip.spring.loadbalancer;

import static org.springframework.cloud.loadbalancer.support.LoadBalancerEnvironmentPropertyUtils.equalToForClientOrDefault;
import static org.springframework.cloud.loadbalancer.support.LoadBalancerEnvironmentPropertyUtils.equalToOrMissingForClientOrDefault;

import java.util.Locale;
import org.jspecify.annotations.Nullable;
import org.springframework.cloud.loadbalancer.core.ServiceInstanceListSupplier;
import org.springframework.cloud.loadbalancer.core.ServiceInstanceListSupplierBuilder;
import org.springframework.cloud.loadbalancer.support.LoadBalancerClientFactory;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.Environment;

/**
 * The values of {@code spring.cloud.loadbalancer.configurations} that can be applied to any list of
 * instances, for one service or for all. Values that need their own list, such as {@code
 * health-check}, are left to Spring.
 */
enum Decoration {
  DEFAULT,
  ZONE_PREFERENCE,
  WEIGHTED,
  SAME_INSTANCE_PREFERENCE,
  REQUEST_BASED_STICKY_SESSION,
  SUBSET,
  HINT,
  API_VERSION;

  private static final String PROPERTY = "configurations";

  /** Returns the decoration that the environment asks for; {@code null} if it is none of these. */
  static @Nullable Decoration of(Environment environment) {
    if (equalToOrMissingForClientOrDefault(environment, PROPERTY, "default")) {
      return DEFAULT;
    }
    for (Decoration each : values()) {
      String value = each.name().toLowerCase(Locale.ROOT).replace('_', '-');
      if (equalToForClientOrDefault(environment, PROPERTY, value)) {
        return each;
      }
    }
    return null;
  }

  /** Returns whether it selects instances before any are avoided. The others choose after that. */
  boolean selects() {
    return this != DEFAULT && this != WEIGHTED && this != SAME_INSTANCE_PREFERENCE;
  }

  ServiceInstanceListSupplier apply(
      ServiceInstanceListSupplier list, ConfigurableApplicationContext context, boolean reactive) {
    ServiceInstanceListSupplierBuilder builder =
        ServiceInstanceListSupplier.builder().withBase(list);
    ServiceInstanceListSupplierBuilder decorated =
        switch (this) {
          case DEFAULT -> builder;
          case ZONE_PREFERENCE -> builder.withZonePreference();
          case WEIGHTED -> builder.with((unused, base) -> new WeightedList(base));
          case SAME_INSTANCE_PREFERENCE -> builder.withSameInstancePreference();
          case REQUEST_BASED_STICKY_SESSION ->
              builder.with(
                  (unused, base) ->
                      new SessionList(base, context.getBean(LoadBalancerClientFactory.class)));
          case SUBSET -> builder.withSubset();
          case HINT -> builder.withHints();
          case API_VERSION ->
              reactive ? builder.withReactiveApiVersioning() : builder.withBlockingApiVersioning();
        };
    return decorated.build(context);
  }
}
