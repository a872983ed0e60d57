package io.gossip.spring.settings.binding;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.EnumerablePropertySource;
import org.springframework.core.env.PropertyResolver;
import org.springframework.core.env.PropertySource;
import org.springframework.core.env.SystemEnvironmentPropertySource;

/** Which configured properties refer to others, as in {@code cart.size=${shop.limit}}. */
public final class Placeholders {

  static final Pattern REFERENCE = Pattern.compile("\\$\\{([^:${}]+)");

  private static final Pattern NESTED = Pattern.compile("(\\$\\{[^:${}]*)(\\$\\{[^${}]*})");
  private static final int MOST_NESTED = 8;

  private final Map<ConfigurationPropertyName, List<ConfigurationPropertyName>> users =
      new HashMap<>();

  public Placeholders(ConfigurableEnvironment environment) {
    for (PropertySource<?> source : environment.getPropertySources()) {
      if (source instanceof EnumerablePropertySource<?> listed && !SettingsSource.is(source)) {
        char separator = source instanceof SystemEnvironmentPropertySource ? '_' : '.';
        for (String key : listed.getPropertyNames()) {
          if (read(source, key) instanceof String value) {
            namesIn(isNested(value) ? value + withWholeNames(value, environment) : value)
                .forEach(used ->
                    users
                        .computeIfAbsent(used, name -> new ArrayList<>())
                        .add(ConfigurationPropertyName.adapt(key, separator)));
          }
        }
      }
    }
  }

  /** Returns the properties that a text refers to. */
  public static Stream<ConfigurationPropertyName> namesIn(String text) {
    return REFERENCE.matcher(text).results().map(used -> SettingKeys.parse(used.group(1)));
  }

  /** Returns whether a placeholder is a part of a name, as in {@code ${shop.${region}.url}}. */
  static boolean isNested(String text) {
    return NESTED.matcher(text).find();
  }

  /** Resolves only such placeholders. */
  static String withWholeNames(String text, PropertyResolver environment) {
    String whole = text;
    for (int i = 0; i < MOST_NESTED && isNested(whole); i++) {
      whole =
          NESTED
              .matcher(whole)
              .replaceAll(found ->
                  Matcher.quoteReplacement(found.group(1) + resolve(found.group(2), environment)));
    }
    return whole;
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
      return KeyReads.ignoredIn(() -> environment.resolvePlaceholders(placeholder));
    } catch (RuntimeException unreadable) {
      return placeholder;
    }
  }
}
