package io.gossip.spring.number;

import io.gossip.spring.diagnostics.InvalidGossipPropertyException;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.ApplicationContext;
import org.springframework.util.ClassUtils;

/** The properties {@code gossip.numbers.*}: a meter for each name. */
public final class ConfiguredNumbers {

  private static final String PROPERTY = "gossip.numbers";

  private ConfiguredNumbers() {}

  /**
   * Lets the numbers be read from their meters.
   *
   * @throws InvalidGossipPropertyException if a name or a meter is not valid, or there are too many
   */
  public static void addTo(ClusterNumbers numbers, ApplicationContext context) {
    Binder.get(context.getEnvironment())
        .bind(PROPERTY, Bindable.mapOf(String.class, String.class))
        .ifBound(meters -> meters.forEach((name, meter) -> add(numbers, name, meter, context)));
  }

  private static void add(
      ClusterNumbers numbers, String name, String meter, ApplicationContext context) {
    if (meter.isBlank()) {
      return; // the only way for a profile to remove an entry of a map
    }
    String property = PROPERTY + "." + name;
    if (!ClassUtils.isPresent(
        "io.micrometer.core.instrument.MeterRegistry", context.getClassLoader())) {
      throw new InvalidGossipPropertyException(
          property,
          meter,
          "must not be set without Micrometer (add spring-boot-starter-micrometer-metrics)");
    }
    try {
      numbers.set(name, MeterReader.of(property, meter, context));
    } catch (IllegalArgumentException e) {
      throw new InvalidGossipPropertyException(
          property, meter, "must be renamed or removed (" + e.getMessage() + ")");
    }
  }
}
