package io.gossip.spring.settings.binding;

import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertySource;
import org.springframework.boot.env.PropertySourceInfo;
import org.springframework.core.env.EnumerablePropertySource;

/** Some settings as properties, found in any spelling. Immutable. */
public final class SettingValues extends EnumerablePropertySource<Map<String, String>>
    implements PropertySourceInfo {

  private final Map<ConfigurationPropertyName, String> byName = new HashMap<>();
  private final ConfigurationPropertySource adapted;

  public SettingValues(Map<String, String> values) {
    super(SettingsSource.NAME, Collections.unmodifiableMap(new TreeMap<>(values)));
    values.forEach((key, value) -> byName.put(SettingKeys.parse(key), value));
    this.adapted = Objects.requireNonNull(ConfigurationPropertySource.from(this));
  }

  /** Returns the values with changes, in which {@code null} deletes a key. */
  public static Map<String, String> with(
      Map<String, String> values, Map<String, @Nullable String> changes) {
    Map<String, String> changed = new TreeMap<>(values);
    changes.forEach((key, value) -> changed.compute(key, (same, old) -> value));
    return changed;
  }

  /** Returns the values in which some keys are as in others. */
  public static Map<String, String> with(
      Map<String, String> values, Collection<String> keys, Map<String, String> others) {
    Map<String, String> changed = new TreeMap<>(values);
    keys.forEach(key -> changed.compute(key, (same, old) -> others.get(key)));
    return changed;
  }

  /** Returns the keys that are added, changed or deleted, in their order. */
  public static Set<String> differences(Map<String, ?> some, Map<String, ?> others) {
    Set<String> keys = new TreeSet<>(some.keySet());
    keys.addAll(others.keySet());
    keys.removeIf(key -> Objects.equals(some.get(key), others.get(key)));
    return keys;
  }

  /** Returns the values as Spring Boot's {@code Binder} reads them. */
  public ConfigurationPropertySource adapted() {
    return adapted;
  }

  public @Nullable String valueOf(ConfigurationPropertyName name) {
    return byName.get(name);
  }

  @Override
  public String[] getPropertyNames() {
    return source.keySet().toArray(String[]::new);
  }

  @Override
  public boolean containsProperty(String key) {
    return getProperty(key) != null;
  }

  @Override
  public @Nullable Object getProperty(String key) {
    return source.isEmpty() || hasDefault(key) ? null : valueOf(SettingKeys.parse(key));
  }

  /** Lets Spring Boot read the names once. */
  @Override
  public boolean isImmutable() {
    return true;
  }

  /** Spring first asks for a whole placeholder with its default, such as "shop.limit:5". */
  static boolean hasDefault(String key) {
    return key.lastIndexOf(':') > key.lastIndexOf(']')
        || key.lastIndexOf(':', key.indexOf('[')) >= 0;
  }
}
