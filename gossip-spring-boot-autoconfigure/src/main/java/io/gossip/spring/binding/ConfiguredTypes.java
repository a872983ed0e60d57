package io.gossip.spring.binding;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.bind.AbstractBindHandler;
import org.springframework.boot.context.properties.bind.BindContext;
import org.springframework.boot.context.properties.bind.BindHandler;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.source.ConfigurationProperty;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertySource;
import org.springframework.boot.convert.ApplicationConversionService;
import org.springframework.core.convert.ConversionFailedException;
import org.springframework.core.convert.TypeDescriptor;

/**
 * Gives a setting the type of the number or boolean that it replaces, where a bean takes any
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
    Object replaced =
        result instanceof String && target.getType().toClass() == Object.class
            ? replacedBySetting(name, context)
            : null;
    return super.onSuccess(
        name,
        target,
        context,
        replaced instanceof Number || replaced instanceof Boolean
            ? convert(result, replaced.getClass())
            : result);
  }

  private static @Nullable Object replacedBySetting(
      ConfigurationPropertyName name, BindContext context) {
    boolean isSet = false;
    for (ConfigurationPropertySource source : context.getSources()) {
      ConfigurationProperty property = source.getConfigurationProperty(name);
      if (property != null && !SettingsSource.is(source.getUnderlyingSource())) {
        return isSet ? property.getValue() : null;
      }
      isSet |= property != null;
    }
    return null;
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
