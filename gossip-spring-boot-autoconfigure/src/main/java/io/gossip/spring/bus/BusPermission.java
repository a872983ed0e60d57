package io.gossip.spring.bus;

import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.PropertySource;

/**
 * Tells Spring Cloud that the bus may set the keys of one event. From 2026.0.1 on, it sets only
 * keys that match {@value #ALLOWED_KEYS}. That also opens them to {@code POST /actuator/env}, so
 * only the thread of the event sees this value. For the bus, {@code gossip.settings.keys} alone
 * decides.
 */
final class BusPermission extends PropertySource<Object> {

  private static final String ALLOWED_KEYS = "management.endpoint.env.post.valid-keys-regex";
  private static final ScopedValue<String> OF_EVENT = ScopedValue.newInstance();

  private BusPermission() {
    super("gossipBusPermission");
  }

  /** Runs the code that sets these keys, which {@link BusRules} have allowed. */
  static void grant(ConfigurableEnvironment environment, Set<String> keys, Runnable setting) {
    BusPermission source = new BusPermission();
    if (!environment.getPropertySources().contains(source.getName())) {
      environment.getPropertySources().addFirst(source);
    }
    String pattern = keys.stream().map(Pattern::quote).collect(Collectors.joining("|"));
    ScopedValue.where(OF_EVENT, pattern).run(setting);
  }

  @Override
  public @Nullable Object getProperty(String name) {
    return name.equals(ALLOWED_KEYS) && OF_EVENT.isBound() ? OF_EVENT.get() : null;
  }
}
