package io.gossip.spring.settings.binding;

import io.gossip.spring.support.beans.PropertyView;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.source.ConfigurationProperty;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertySource;
import org.springframework.core.env.EnumerablePropertySource;
import org.springframework.core.env.PropertyResolver;
import org.springframework.core.env.PropertySource;
import org.springframework.core.env.SystemEnvironmentPropertySource;

/** Which configured properties refer to others, as in {@code cart.size=${shop.limit}}. */
public final class Placeholders {

  private static final Pattern REFERENCE = Pattern.compile("\\$\\{([^:${}]+)");

  private static final Pattern NESTED = Pattern.compile("(\\$\\{[^:${}]*)(\\$\\{[^${}]*})");
  private static final int MOST_NESTED = 8;

  private final Map<ConfigurationPropertyName, List<ConfigurationPropertyName>> users =
      new HashMap<>();

  public Placeholders(PropertyView view) {
    for (ConfigurationPropertySource source : view) {
      if (source.getUnderlyingSource() instanceof EnumerablePropertySource<?> listed
          && !SettingsSource.is(listed)) {
        char separator = listed instanceof SystemEnvironmentPropertySource ? '_' : '.';
        for (String key : listed.getPropertyNames()) {
          if (read(listed, key) instanceof String value && value.contains("${")) {
            namesIn(value + withWholeNames(value, view.resolver()))
                .forEach(used ->
                    users
                        .computeIfAbsent(used, name -> new ArrayList<>())
                        .add(ConfigurationPropertyName.adapt(key, separator)));
          }
        }
      }
    }
  }

  /** Returns the property of a key, and all that change with it. */
  public List<ConfigurationPropertyName> affectedBy(String key) {
    List<ConfigurationPropertyName> all = new ArrayList<>(List.of(SettingKeys.parse(key)));
    for (int i = 0; i < all.size(); i++) {
      users.getOrDefault(all.get(i), List.of()).stream()
          .filter(user -> !all.contains(user))
          .forEach(all::add);
    }
    return all;
  }

  /** Returns the properties that change with each of some keys. */
  public Map<String, List<ConfigurationPropertyName>> affectedBy(Collection<String> keys) {
    Map<String, List<ConfigurationPropertyName>> affected = new TreeMap<>();
    keys.forEach(key -> affected.put(key, affectedBy(key)));
    return affected;
  }

  /**
   * Returns whether a property has a placeholder without a value, which would be bound as it is.
   */
  public static boolean isUnresolved(ConfigurationPropertyName name, PropertyView view) {
    ConfigurationProperty property = view.find(name);
    try {
      view.resolver()
          .resolveRequiredPlaceholders(property == null ? "" : property.getValue().toString());
      return false;
    } catch (IllegalArgumentException e) {
      return true;
    }
  }

  private static Stream<ConfigurationPropertyName> namesIn(String text) {
    return REFERENCE
        .matcher(text)
        .results()
        .map(used -> SettingKeys.parse(used.group(1)))
        .distinct();
  }

  /** Resolves the placeholders that are parts of names, as in {@code ${shop.${region}.url}}. */
  private static String withWholeNames(String text, PropertyResolver environment) {
    String whole = text;
    for (int i = 0; i < MOST_NESTED && NESTED.matcher(whole).find(); i++) {
      whole =
          NESTED
              .matcher(whole)
              .replaceAll(found ->
                  Matcher.quoteReplacement(found.group(1) + resolve(found.group(2), environment)));
    }
    return whole;
  }

  /**
   * A source may fail for a property that the application never asks for, such as a secret of
   * another stage.
   */
  private static @Nullable Object read(PropertySource<?> source, String key) {
    try {
      return source.getProperty(key);
    } catch (RuntimeException unreadable) {
      return null;
    }
  }

  private static String resolve(String placeholder, PropertyResolver environment) {
    try {
      return environment.resolvePlaceholders(placeholder);
    } catch (RuntimeException unreadable) {
      return placeholder;
    }
  }
}
