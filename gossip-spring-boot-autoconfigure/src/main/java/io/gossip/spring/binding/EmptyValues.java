package io.gossip.spring.binding;

import java.util.Collection;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.bind.AbstractBindHandler;
import org.springframework.boot.context.properties.bind.BindContext;
import org.springframework.boot.context.properties.bind.BindHandler;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.source.ConfigurationProperty;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.core.convert.ConversionFailedException;
import org.springframework.core.convert.TypeDescriptor;

/**
 * Fails a binding in which an empty setting becomes no value, as for a number. It would hide the
 * configured value at the next start, but not in a running bean.
 */
final class EmptyValues extends AbstractBindHandler {

  EmptyValues(BindHandler parent) {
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
        && isEmptySetting(name, context.getConfigurationProperty())) {
      throw new ConversionFailedException(
          TypeDescriptor.valueOf(String.class),
          TypeDescriptor.valueOf(type),
          "",
          new IllegalArgumentException("it is empty"));
    }
    super.onFinish(name, target, context, result);
  }

  private static boolean canBeEmpty(Class<?> type) {
    return type.isAssignableFrom(String.class)
        || type.isArray()
        || Collection.class.isAssignableFrom(type)
        || Map.class.isAssignableFrom(type);
  }

  private static boolean isEmptySetting(
      ConfigurationPropertyName name, @Nullable ConfigurationProperty property) {
    return property != null
        && property.getName().equals(name)
        && property.getValue().toString().isBlank()
        && property.getSource() != null
        && SettingsSource.is(property.getSource().getUnderlyingSource());
  }
}
