package io.gossip.spring.settings.binding;

import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.bind.AbstractBindHandler;
import org.springframework.boot.context.properties.bind.BindContext;
import org.springframework.boot.context.properties.bind.BindHandler;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.source.ConfigurationProperty;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertySource;
import org.springframework.boot.context.properties.source.ConfigurationPropertyState;
import org.springframework.boot.convert.ApplicationConversionService;
import org.springframework.core.convert.ConversionFailedException;
import org.springframework.core.convert.TypeDescriptor;
import org.springframework.util.StringUtils;

/**
 * Gives a setting the type of the number, boolean or list that it replaces, where a bean takes any
 * object, as in a {@code Map<String, Object>}. YAML has these types, but a setting is a text.
 */
public final class ConfiguredTypes extends AbstractBindHandler {

  /** Adds this to another handler. */
  public ConfiguredTypes(BindHandler parent) {
    super(parent);
  }

  @Override
  public @Nullable Object onSuccess(
      ConfigurationPropertyName name, Bindable<?> target, BindContext context, Object result) {
    boolean isUntyped = result instanceof String && target.getType().toClass() == Object.class;
    return super.onSuccess(
        name, target, context, isUntyped ? likeReplaced(name, context, result.toString()) : result);
  }

  private static Object likeReplaced(
      ConfigurationPropertyName name, BindContext context, String text) {
    boolean isSet = false;
    for (ConfigurationPropertySource source : context.getSources()) {
      ConfigurationProperty property = source.getConfigurationProperty(name);
      if (SettingsSource.is(source.getUnderlyingSource())) {
        isSet = property != null;
      } else if (property != null) {
        return isSet ? like(property.getValue(), text) : text;
      } else if (isSet && source.containsDescendantOf(name) == ConfigurationPropertyState.PRESENT) {
        return elements(source.getConfigurationProperty(name.append("[0]")), text);
      }
    }
    return text;
  }

  /** Where it has no type, Spring Boot binds a list as a map of its indexes. */
  private static Map<String, Object> elements(@Nullable ConfigurationProperty first, String text) {
    if (first == null) {
      throw new ConversionFailedException(
          TypeDescriptor.forObject(text),
          TypeDescriptor.valueOf(Map.class),
          null,
          new IgnoredValues.HasParts());
    }
    Map<String, Object> byIndex = new LinkedHashMap<>();
    for (String each : StringUtils.commaDelimitedListToStringArray(text)) {
      byIndex.put(Integer.toString(byIndex.size()), like(first.getValue(), each.trim()));
    }
    return byIndex;
  }

  private static Object like(Object configured, String text) {
    return configured instanceof Number || configured instanceof Boolean
        ? convert(text, configured.getClass())
        : text;
  }

  private static Object convert(Object text, Class<?> type) {
    Object value = ApplicationConversionService.getSharedInstance().convert(text, type);
    if (value == null) {
      throw new ConversionFailedException(
          TypeDescriptor.forObject(text),
          TypeDescriptor.valueOf(type),
          text,
          new IllegalArgumentException("it is empty"));
    }
    return value;
  }
}
