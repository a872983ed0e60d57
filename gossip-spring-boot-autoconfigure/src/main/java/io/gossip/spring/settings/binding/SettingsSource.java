package io.gossip.spring.settings.binding;

import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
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
public final class SettingsSource extends EnumerablePropertySource<Object> {

  public static final String NAME = "gossipSettings";

  private record Content(
      Map<String, String> values, Map<ConfigurationPropertyName, String> byName) {}

  private final AtomicReference<Content> content;

  private final Consumer<ConfigurationPropertyName> onRead;

  public SettingsSource(Consumer<ConfigurationPropertyName> onRead) {
    this(new AtomicReference<>(new Content(Map.of(), Map.of())), onRead);
  }

  private SettingsSource(
      AtomicReference<Content> content, Consumer<ConfigurationPropertyName> onRead) {
    super(NAME);
    this.content = content;
    this.onRead = onRead;
  }

  /** Returns the value of a key in any spelling. */
  public @Nullable String valueOf(String key) {
    return content().byName.get(SettingKeys.parse(key));
  }

  public Map<String, String> values() {
    return content().values;
  }

  public void set(Map<String, String> accepted) {
    Map<ConfigurationPropertyName, String> named = new HashMap<>();
    accepted.forEach((key, value) -> named.put(SettingKeys.parse(key), value));
    content.set(new Content(Collections.unmodifiableMap(new TreeMap<>(accepted)), named));
  }

  /** Puts this source directly below the environment variables. */
  public void placeIn(ConfigurableEnvironment environment) {
    // After two threads have used a Binder at once, Spring Boot keeps the names of a source for
    // good. It reads those of a new object.
    new SettingsSource(content, onRead).placeIn(environment.getPropertySources());
  }

  void placeIn(MutablePropertySources sources) {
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

  /**
   * Returns whether a source has the settings. Libraries such as Jasypt wrap it under the same
   * name.
   */
  public static boolean is(@Nullable Object source) {
    return source instanceof PropertySource<?> named && named.getName().equals(NAME);
  }

  /** Returns the name of a source above this one that has the key. */
  public static @Nullable String overriddenBy(Environment environment, String key) {
    ConfigurationPropertyName property = SettingKeys.parse(key);
    for (ConfigurationPropertySource each : ConfigurationPropertySources.get(environment)) {
      if (each.getUnderlyingSource() instanceof PropertySource<?> found
          && each.getConfigurationProperty(property) != null) {
        return is(found) ? null : found.getName();
      }
    }
    return null;
  }

  @Override
  public String[] getPropertyNames() {
    return values().keySet().toArray(String[]::new);
  }

  @Override
  public boolean containsProperty(String key) {
    return getProperty(key) != null;
  }

  @Override
  public @Nullable Object getProperty(String key) {
    // Spring first asks for a whole placeholder with its default, such as "shop.limit:5".
    if (key.lastIndexOf(':') > key.lastIndexOf(']')
        || key.lastIndexOf(':', key.indexOf('[')) >= 0) {
      return null;
    }
    ConfigurationPropertyName name = SettingKeys.parse(key);
    onRead.accept(name);
    return content().byName.get(name);
  }

  private Content content() {
    return Objects.requireNonNull(content.get());
  }
}
