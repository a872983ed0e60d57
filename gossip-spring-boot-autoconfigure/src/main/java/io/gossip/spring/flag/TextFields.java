package io.gossip.spring.flag;

import java.util.HashMap;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.springframework.boot.context.properties.source.ConfigurationProperty;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertySource;
import org.springframework.core.env.PropertySource;

/**
 * The fields of an object flag that are configured as texts. They stay texts when a value looks
 * like a number. The elements of a list count as one field.
 */
final class TextFields {

  private static final Pattern INDEX_OR_HYPHEN = Pattern.compile("\\[\\d+]|-");
  private static final Pattern YAML = Pattern.compile("\\.ya?ml\\b");

  private record Field(ConfigurationPropertySource source, boolean isText) {}

  private final Map<String, Field> fields = new HashMap<>();

  /** Notes a property. The last source of a field counts. */
  void add(ConfigurationPropertySource source, ConfigurationPropertyName name) {
    ConfigurationProperty property = source.getConfigurationProperty(name);
    if (property != null) {
      fields.merge(
          fieldOf(name),
          new Field(source, isText(property.getValue(), source)),
          (known, next) -> known.source.equals(source) && !known.isText ? known : next);
    }
  }

  boolean include(ConfigurationPropertyName name) {
    Field field = fields.get(fieldOf(name));
    return field != null && field.isText;
  }

  private static boolean isText(Object value, ConfigurationPropertySource source) {
    if (!(value instanceof String text) || text.isEmpty() || text.contains("${")) {
      return false;
    }
    // YAML would have made a number of it without quotes. Other sources have only texts.
    boolean isQuotedNumber =
        FlagKind.of(text) == FlagKind.NUMBER
            && source.getUnderlyingSource() instanceof PropertySource<?> file
            && YAML.matcher(file.getName()).find();
    return isQuotedNumber
        || Stream.of(text.split(",", -1)).allMatch(each -> FlagKind.of(each) == FlagKind.TEXT);
  }

  private static String fieldOf(ConfigurationPropertyName name) {
    return INDEX_OR_HYPHEN.matcher(name.toString()).replaceAll("");
  }
}
