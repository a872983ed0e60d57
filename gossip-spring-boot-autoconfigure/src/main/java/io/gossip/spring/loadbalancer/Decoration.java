package io.gossip.spring.loadbalancer;

import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.springframework.cloud.loadbalancer.core.ServiceInstanceListSupplier;
import org.springframework.cloud.loadbalancer.core.ServiceInstanceListSupplierBuilder;
import org.springframework.cloud.loadbalancer.support.LoadBalancerClientFactory;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.Environment;

/**
 * The values of {@code spring.cloud.loadbalancer.configurations} that can be applied to any list of
 * instances, for one service or for all. Values that need their own list, such as {@code
 * health-check}, are not among them. Several are applied in the order of these constants.
 */
enum Decoration {
  DEFAULT,
  API_VERSION,
  HINT,
  REQUEST_BASED_STICKY_SESSION,
  ZONE_PREFERENCE,
  SUBSET,
  WEIGHTED,
  SAME_INSTANCE_PREFERENCE;

  /** Returns the decorations that the environment asks for; none if it asks for anything else. */
  static Set<Decoration> of(Environment environment) {
    Set<Decoration> found = EnumSet.noneOf(Decoration.class);
    for (String name : asked(environment).split("\\s*,\\s*", -1)) {
      Optional<Decoration> known =
          Stream.of(values())
              .filter(each -> each.name().replace('_', '-').equalsIgnoreCase(name))
              .findFirst();
      if (known.isEmpty()) {
        return EnumSet.noneOf(Decoration.class);
      }
      found.add(known.get());
    }
    return found;
  }

  /** Returns the value of the property for the service of this environment. */
  static String asked(Environment environment) {
    return environment.getProperty(
        "spring.cloud.loadbalancer.clients."
            + LoadBalancerClientFactory.getName(environment)
            + ".configurations",
        environment.getProperty("spring.cloud.loadbalancer.configurations", "default"));
  }

  /** Returns what applies these one after the other. */
  static UnaryOperator<ServiceInstanceListSupplier> chain(
      List<Decoration> decorations, ConfigurableApplicationContext context, boolean reactive) {
    return base -> {
      ServiceInstanceListSupplier list = base;
      for (Decoration each : decorations) {
        list = each.apply(list, context, reactive);
      }
      return list;
    };
  }

  /** Returns whether it selects instances before any are avoided. The others choose after that. */
  boolean selects() {
    return this != DEFAULT && this != WEIGHTED && this != SAME_INSTANCE_PREFERENCE;
  }

  private ServiceInstanceListSupplier apply(
      ServiceInstanceListSupplier list, ConfigurableApplicationContext context, boolean reactive) {
    ServiceInstanceListSupplierBuilder builder =
        ServiceInstanceListSupplier.builder().withBase(list);
    ServiceInstanceListSupplierBuilder decorated =
        switch (this) {
          case DEFAULT -> builder;
          case ZONE_PREFERENCE -> builder.withZonePreference();
          case WEIGHTED -> builder.with((_, base) -> new WeightedList(base));
          case SAME_INSTANCE_PREFERENCE -> builder.withSameInstancePreference();
          case REQUEST_BASED_STICKY_SESSION ->
              builder.with((_, base) ->
                  new SessionList(base, context.getBean(LoadBalancerClientFactory.class)));
          case SUBSET -> builder.withSubset();
          case HINT -> builder.withHints();
          case API_VERSION ->
              reactive ? builder.withReactiveApiVersioning() : builder.withBlockingApiVersioning();
        };
    return decorated.build(context);
  }
}
