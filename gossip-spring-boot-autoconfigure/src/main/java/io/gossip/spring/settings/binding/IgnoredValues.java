package io.gossip.spring.settings.binding;

import java.util.Arrays;
import java.util.Collection;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.bind.AbstractBindHandler;
import org.springframework.boot.context.properties.bind.BindContext;
import org.springframework.boot.context.properties.bind.BindHandler;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.source.ConfigurationProperty;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertySource;
import org.springframework.boot.context.properties.source.ConfigurationPropertyState;
import org.springframework.core.convert.ConversionFailedException;
import org.springframework.core.convert.TypeDescriptor;

/**
 * Fails a binding that passes over a setting: one at the key of a map or object, or an empty one
 * that becomes no value, as for a number. The latter would hide the configured value at the next
 * start, but not in a running bean. It also fails for a list in brackets.
 */
final class IgnoredValues extends AbstractBindHandler {

  /** The cause of a failure for a value whose key has further keys below it. */
  static final class HasParts extends RuntimeException {
    private static final long serialVersionUID = 1L;
  }

  IgnoredValues(BindHandler parent) {
    super(parent);
  }

  @Override
  public void onFinish(
      ConfigurationPropertyName name,
      Bindable<?> target,
      BindContext context,
      @Nullable Object result)
      throws Exception {
    Class<?> type = target.getType().toClass();
    if (result == null
        && !canBeEmpty(type)
        && isSetting(name, context.getConfigurationProperty(), String::isBlank)) {
      throw new ConversionFailedException(
          TypeDescriptor.valueOf(String.class),
          TypeDescriptor.valueOf(type),
          "",
          new IllegalArgumentException("it is empty"));
    }
    if (result != null
        && !(result instanceof Collection)
        && !type.isArray()
        && isHiddenByParts(name, context)) {
      throw new ConversionFailedException(
          TypeDescriptor.valueOf(String.class), TypeDescriptor.valueOf(type), null, new HasParts());
    }
    Object elements = result instanceof Object[] array ? Arrays.asList(array) : result;
    if (elements instanceof Collection<?> list
        && list.stream().anyMatch(each -> each instanceof String text && text.startsWith("["))
        && isSetting(name, context.getConfigurationProperty(), ListText::hasBrackets)) {
      throw new DamagedEntry(" needs " + ListText.NEED);
    }
    super.onFinish(name, target, context, result);
  }

  private static boolean isHiddenByParts(ConfigurationPropertyName name, BindContext context) {
    ConfigurationProperty used = context.getConfigurationProperty();
    if (context.getDepth() == 0 || (used != null && used.getName().equals(name))) {
      return false;
    }
    boolean isSet = false;
    boolean hasParts = false;
    for (ConfigurationPropertySource source : context.getSources()) {
      isSet |=
          SettingsSource.is(source.getUnderlyingSource())
              && source.getConfigurationProperty(name) != null;
      hasParts |= source.containsDescendantOf(name) == ConfigurationPropertyState.PRESENT;
    }
    return isSet && hasParts;
  }

  private static boolean canBeEmpty(Class<?> type) {
    return type.isAssignableFrom(String.class)
        || type.isArray()
        || Collection.class.isAssignableFrom(type)
        || Map.class.isAssignableFrom(type);
  }

  private static boolean isSetting(
      ConfigurationPropertyName name,
      @Nullable ConfigurationProperty property,
      Predicate<String> value) {
    return property != null
        && property.getName().equals(name)
        && value.test(property.getValue().toString())
        && property.getSource() != null
        && SettingsSource.is(property.getSource().getUnderlyingSource());
  }
}
