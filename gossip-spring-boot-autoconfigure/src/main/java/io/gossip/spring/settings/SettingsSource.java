package io.gossip.spring.settings;

import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertySource;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.EnumerablePropertySource;
import org.springframework.core.env.Environment;
import org.springframework.core.env.MutablePropertySources;
import org.springframework.core.env.PropertySource;
import org.springframework.core.env.StandardEnvironment;

/** The accepted settings as properties. It changes in place, because child contexts share it. */
final class SettingsSource extends EnumerablePropertySource<Object> {

  static final String NAME = "gossipSettings";

  private volatile Map<String, String> values = Map.of();
  private volatile Map<ConfigurationPropertyName, String> byName = Map.of();

  SettingsSource() {
    super(NAME);
  }

  Map<String, String> values() {
    return values;
  }

  void set(Map<String, String> accepted) {
    Map<ConfigurationPropertyName, String> named = new HashMap<>();
    accepted.forEach((key, value) -> named.put(SettingKeys.parse(key), value));
    byName = named;
    values = Collections.unmodifiableMap(new TreeMap<>(accepted));
  }

  /** Puts this source directly below the environment variables. */
  void placeIn(ConfigurableEnvironment environment) {
    MutablePropertySources sources = environment.getPropertySources();
    PropertySource<?> above =
        sources.get(StandardEnvironment.SYSTEM_ENVIRONMENT_PROPERTY_SOURCE_NAME);
    if (above == null) {
      sources.addFirst(this);
    } else if (sources.precedenceOf(this) == sources.precedenceOf(above) + 1) {
      sources.replace(NAME, this);
    } else {
      sources.addAfter(above.getName(), this);
    }
  }

  /** Returns the name of a source above this one that has the key. */
  static @Nullable String overriddenBy(Environment environment, String key) {
    ConfigurationPropertyName property = SettingKeys.parse(key);
    for (ConfigurationPropertySource each : ConfigurationPropertySources.get(environment)) {
      if (each.getUnderlyingSource() instanceof PropertySource<?> found
          && each.getConfigurationProperty(property) != null) {
        return found instanceof SettingsSource ? null : found.getName();
      }
    }
    return null;
  }

  @Override
  public String[] getPropertyNames() {
    return values.keySet().toArray(String[]::new);
  }

  @Override
  public boolean containsProperty(String key) {
    return getProperty(key) != null;
  }

  @Override
  public @Nullable Object getProperty(String key) {
    String exact = values.get(key);
    // Spring first asks for a whole placeholder with its default, such as "shop.limit:5".
    return exact != null || byName.isEmpty() || key.indexOf(':') >= 0
        ? exact
        : byName.get(SettingKeys.parse(key));
  }
}
