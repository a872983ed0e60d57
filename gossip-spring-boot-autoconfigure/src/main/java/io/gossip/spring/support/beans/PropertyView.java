package io.gossip.spring.support.beans;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.source.ConfigurationProperty;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertySource;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.core.env.Environment;
import org.springframework.core.env.MutablePropertySources;
import org.springframework.core.env.PropertyResolver;
import org.springframework.core.env.PropertySource;
import org.springframework.core.env.PropertySourcesPropertyResolver;

/**
 * The properties of an environment together with values that the environment itself does not show.
 * It follows the sources of the environment. Thread-safe.
 */
public final class PropertyView implements Iterable<ConfigurationPropertySource> {

  /** The {@linkplain PropertySource#getSource source} of a property source that views read past. */
  public interface Overlay {

    /** Returns what a view has in the place of that property source. */
    ConfigurationPropertySource values();
  }

  private final Iterable<ConfigurationPropertySource> sources;
  private final Function<Overlay, @Nullable ConfigurationPropertySource> replacement;
  private final @Nullable ConfigurationPropertySource first;
  private final PropertyResolver resolver;

  private PropertyView(
      Environment environment,
      Function<Overlay, @Nullable ConfigurationPropertySource> replacement,
      @Nullable ConfigurationPropertySource first) {
    this.sources = ConfigurationPropertySources.get(environment);
    this.replacement = replacement;
    this.first = first;
    MutablePropertySources all = new MutablePropertySources();
    all.addFirst(new LookUp(this));
    this.resolver = new PropertySourcesPropertyResolver(all);
  }

  /** Returns the view with the values that the overlay has at each reading. */
  public static PropertyView of(Environment environment) {
    return new PropertyView(environment, Overlay::values, null);
  }

  /** Returns the view as if the overlay had these values. */
  public static PropertyView with(Environment environment, ConfigurationPropertySource values) {
    return new PropertyView(environment, any -> values, null);
  }

  /** Returns the view without the overlay, in which these values have the highest priority. */
  public static PropertyView overruled(Environment environment, ConfigurationPropertySource top) {
    return new PropertyView(environment, any -> null, top);
  }

  /** Returns what reads single properties, and resolves placeholders. */
  public PropertyResolver resolver() {
    return resolver;
  }

  /** Returns a property from the first source that has it, with its placeholders. */
  public @Nullable ConfigurationProperty find(ConfigurationPropertyName name) {
    for (ConfigurationPropertySource source : this) {
      ConfigurationProperty property = source.getConfigurationProperty(name);
      if (property != null) {
        return property;
      }
    }
    return null;
  }

  @Override
  public Iterator<ConfigurationPropertySource> iterator() {
    List<ConfigurationPropertySource> shown = new ArrayList<>();
    if (first != null) {
      shown.add(first);
    }
    for (ConfigurationPropertySource source : sources) {
      ConfigurationPropertySource own =
          source.getUnderlyingSource() instanceof PropertySource<?> raw
                  && raw.getSource() instanceof Overlay overlay
              ? replacement.apply(overlay)
              : source;
      if (own != null) {
        shown.add(own);
      }
    }
    return shown.iterator();
  }

  /** Finds a name as Spring Boot's environment does: in any spelling, if it is canonical. */
  private static final class LookUp extends PropertySource<PropertyView> {

    LookUp(PropertyView view) {
      super("view", view);
    }

    @Override
    public @Nullable Object getProperty(String key) {
      ConfigurationPropertyName name = ConfigurationPropertyName.ofIfValid(key);
      if (name != null) {
        ConfigurationProperty property = source.find(name);
        return property == null ? null : property.getValue();
      }
      for (ConfigurationPropertySource each : source) {
        Object value =
            each.getUnderlyingSource() instanceof PropertySource<?> raw
                ? raw.getProperty(key)
                : null;
        if (value != null) {
          return value;
        }
      }
      return null;
    }
  }
}
