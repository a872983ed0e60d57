package io.gossip.spring.settings.binding;

import io.gossip.spring.support.beans.PropertyView;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.source.ConfigurationProperty;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertySource;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.EnumerablePropertySource;
import org.springframework.core.env.MutablePropertySources;
import org.springframework.core.env.PropertySource;
import org.springframework.core.env.StandardEnvironment;

/**
 * The place of the settings among the property sources. The environment gets only those of {@code
 * gossip.settings.refresh-keys} from it. Handles and flags read past it, through a {@link
 * PropertyView}.
 */
public final class SettingsSource extends EnumerablePropertySource<SettingsSource.Content> {

  static final String NAME = "gossipSettings";

  /** It changes in place, because child contexts share it. */
  public static final class Content implements PropertyView.Overlay {

    private final @Nullable Consumer<ConfigurationPropertyName> onRead;
    private volatile SettingValues accepted = new SettingValues(Map.of());
    private volatile SettingValues shown = accepted;

    /**
     * Begins without values.
     *
     * @param onRead is told each name that the environment is asked for
     */
    public Content(@Nullable Consumer<ConfigurationPropertyName> onRead) {
      this.onRead = onRead;
    }

    public Map<String, String> accepted() {
      return accepted.getSource();
    }

    /** Returns the accepted value of a key in any spelling. */
    public @Nullable String valueOf(String key) {
      return accepted.valueOf(SettingKeys.parse(key));
    }

    public void accept(Map<String, String> values) {
      accepted = new SettingValues(values);
    }

    /** Sets what environments show from their next {@link #placeIn} on. */
    public void show(Map<String, String> values) {
      shown = new SettingValues(values);
    }

    /** Puts the settings directly below the environment variables. */
    public void placeIn(ConfigurableEnvironment environment) {
      // After two threads have used a Binder at once, Spring Boot keeps the names of a source for
      // good. It reads those of a new object.
      SettingsSource fresh = new SettingsSource(this);
      MutablePropertySources sources = environment.getPropertySources();
      PropertySource<?> above =
          sources.get(StandardEnvironment.SYSTEM_ENVIRONMENT_PROPERTY_SOURCE_NAME);
      if (above == null) {
        sources.addFirst(fresh);
      } else if (sources.precedenceOf(fresh) == sources.precedenceOf(above) + 1) {
        sources.replace(NAME, fresh);
      } else {
        sources.addAfter(above.getName(), fresh);
      }
    }

    @Override
    public ConfigurationPropertySource values() {
      return accepted.adapted();
    }
  }

  private SettingsSource(Content content) {
    super(NAME, content);
  }

  /**
   * Returns whether a source has the settings. Libraries such as Jasypt wrap it under the same
   * name.
   */
  public static boolean is(@Nullable Object source) {
    return source instanceof PropertySource<?> named && named.getName().equals(NAME);
  }

  /** Returns the name of a source above the settings that has the key. */
  public static @Nullable String overriddenBy(PropertyView view, String key) {
    ConfigurationProperty property = view.find(SettingKeys.parse(key));
    return property != null
            && property.getSource() != null
            && property.getSource().getUnderlyingSource() instanceof PropertySource<?> found
            && !is(found)
        ? found.getName()
        : null;
  }

  @Override
  public String[] getPropertyNames() {
    return source.shown.getPropertyNames();
  }

  @Override
  public boolean containsProperty(String key) {
    return source.shown.containsProperty(key);
  }

  @Override
  public @Nullable Object getProperty(String key) {
    if (source.onRead != null && !SettingValues.hasDefault(key)) {
      source.onRead.accept(SettingKeys.parse(key));
    }
    return source.shown.getProperty(key);
  }
}
