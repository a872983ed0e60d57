package io.gossip.spring.flag;

import io.gossip.spring.support.beans.PropertyView;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.source.ConfigurationProperty;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertySource;
import org.springframework.boot.context.properties.source.ConfigurationPropertyState;
import org.springframework.core.convert.support.DefaultConversionService;
import org.springframework.core.env.EnumerablePropertySource;
import org.springframework.core.env.PropertySource;
import org.springframework.core.env.SystemEnvironmentPropertySource;

/** The property of one flag, found under any spelling as Spring Boot finds it for beans. */
final class FlagProperty {

  static final String PREFIX = "feature";

  /** Spring Boot skips other characters, so two names in another script would be one flag. */
  private static final Pattern RELAXED = Pattern.compile("(?:[\\w.-]++|\\[[^]]*+])++");

  private static final Pattern WORD_BORDER = Pattern.compile("(?<=[a-z0-9])(?=[A-Z])|_");

  private final PropertyView view;
  private final String key;
  private final String asked;
  final ConfigurationPropertyName name;
  private final boolean isRelaxed;

  FlagProperty(PropertyView view, String key) {
    this.view = view;
    this.key = key;
    this.asked = PREFIX + '.' + key;
    this.name =
        ConfigurationPropertyName.adapt(
            key.contains("[") ? asked : PREFIX + '.' + dashed(key), '.');
    this.isRelaxed = name.getNumberOfElements() > 1 && RELAXED.matcher(key).matches();
  }

  /** Returns the value with its placeholders resolved; {@code null} if there is no single value. */
  @Nullable String text() {
    for (ConfigurationPropertySource source : view) {
      String text =
          DefaultConversionService.getSharedInstance().convert(valueIn(source), String.class);
      if (text != null) {
        return view.resolver().resolveRequiredPlaceholders(text);
      }
    }
    return null;
  }

  /** Returns the names under which a setting can give the value. */
  List<ConfigurationPropertyName> names() {
    return isRelaxed
        ? List.of(name)
        : List.of(name, ConfigurationPropertyName.adapt(inBrackets(), '.'));
  }

  /** Returns a list or a map; {@code null} if the flag is neither. */
  @Nullable Object structure() {
    return isRelaxed || hasFields() ? PropertyTree.of(view, name).structure() : null;
  }

  boolean hasFields() {
    return name.getNumberOfElements() > 1
        && StreamSupport.stream(view.spliterator(), false)
            .anyMatch(
                source -> source.containsDescendantOf(name) == ConfigurationPropertyState.PRESENT);
  }

  /**
   * Returns the name of the flag as the source of its value spells it. Environment variables cannot
   * show a spelling, so the next source decides.
   */
  String storedKey() {
    if (!isRelaxed) {
      return key;
    }
    for (ConfigurationPropertySource source : view) {
      if (source.getUnderlyingSource() instanceof EnumerablePropertySource<?> listed
          && !(listed instanceof SystemEnvironmentPropertySource)
          && valueIn(source) != null) {
        return spellingAmong(List.of(listed.getPropertyNames()));
      }
    }
    return dashed(key);
  }

  private @Nullable Object valueIn(ConfigurationPropertySource source) {
    Object exact =
        source.getUnderlyingSource() instanceof PropertySource<?> raw
            ? raw.getProperty(asked)
            : null;
    if (exact != null) {
      return exact;
    }
    if (!isRelaxed) {
      return source.getUnderlyingSource() instanceof PropertySource<?> raw
          ? inOtherSpelling(raw)
          : null;
    }
    ConfigurationProperty property = source.getConfigurationProperty(name);
    return property == null ? null : property.getValue();
  }

  /** The key of a setting has other characters only in brackets. */
  private @Nullable Object inOtherSpelling(PropertySource<?> source) {
    Object bracketed = source.getProperty(inBrackets());
    return bracketed == null ? source.getProperty(asked.replace(':', '-')) : bracketed;
  }

  private String inBrackets() {
    return PREFIX + '[' + key + ']';
  }

  private String spellingAmong(List<String> stored) {
    if (stored.contains(asked)) {
      return key;
    }
    String wanted = undivided(asked); // parsing each name would be slow
    return stored.stream()
        .filter(each -> undivided(each).equalsIgnoreCase(wanted))
        .findFirst()
        .map(each -> each.substring(each.indexOf('.') + 1))
        .orElseGet(() -> dashed(key));
  }

  private static String undivided(String key) {
    return key.replace("-", "").replace("_", "");
  }

  private static String dashed(String key) {
    return WORD_BORDER.matcher(key).replaceAll("-").toLowerCase(Locale.ROOT);
  }
}
