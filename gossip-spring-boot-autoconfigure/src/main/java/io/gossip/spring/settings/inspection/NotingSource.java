package io.gossip.spring.settings.inspection;

import io.gossip.spring.settings.binding.SettingKeys;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.EnumerablePropertySource;

/** An empty property source that is asked first for a while, and notes the questions. */
final class NotingSource extends EnumerablePropertySource<Object> {

  private final Set<String> asked = ConcurrentHashMap.newKeySet();
  private final ConfigurableEnvironment environment;
  private final BooleanSupplier counts;

  /**
   * Adds itself to the environment.
   *
   * @param counts tells whether the present question is of interest
   */
  NotingSource(ConfigurableEnvironment environment, BooleanSupplier counts) {
    super("gossipConditionReads");
    this.environment = environment;
    this.counts = counts;
    environment.getPropertySources().addFirst(this);
  }

  /** Leaves the environment, and returns what was asked. */
  Set<ConfigurationPropertyName> remove() {
    environment.getPropertySources().remove(getName());
    return asked.stream().map(SettingKeys::parse).collect(Collectors.toSet());
  }

  @Override
  public String[] getPropertyNames() {
    return new String[0];
  }

  @Override
  public boolean containsProperty(String name) {
    return getProperty(name) != null;
  }

  @Override
  public @Nullable Object getProperty(String name) {
    if (counts.getAsBoolean()) {
      asked.add(name);
    }
    return null;
  }
}
