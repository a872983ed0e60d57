package io.gossip.spring.settings.binding;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.bind.AbstractBindHandler;
import org.springframework.boot.context.properties.bind.BindContext;
import org.springframework.boot.context.properties.bind.BindHandler;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertySource;
import org.springframework.boot.context.properties.source.IterableConfigurationPropertySource;
import org.springframework.core.ResolvableType;
import org.springframework.core.convert.ConversionException;
import org.springframework.core.convert.ConversionService;

/**
 * Fails a binding in which one entry of a map has two names, such as {@code shops[us-east]} and
 * {@code shops.us-east}. Spring Boot takes the whole entry from the first, so the next start would
 * lose the values of the other.
 */
final class DoubledEntries extends AbstractBindHandler {

  private final ConversionService conversion;

  DoubledEntries(BindHandler parent, ConversionService conversion) {
    super(parent);
    this.conversion = conversion;
  }

  @Override
  public @Nullable Object onSuccess(
      ConfigurationPropertyName name, Bindable<?> target, BindContext context, Object result) {
    ResolvableType type = target.getType();
    if (Map.class.isAssignableFrom(type.toClass())) {
      try {
        check(name, type, context);
      } catch (ConversionException e) {
        // Only a converter of the application can read these keys, so they stay unchecked.
      }
    }
    return super.onSuccess(name, target, context, result);
  }

  private void check(ConfigurationPropertyName map, ResolvableType type, BindContext context) {
    Map<Object, ConfigurationPropertyName> set = new HashMap<>();
    for (ConfigurationPropertyName property : below(map, context, /* inSettings= */ true)) {
      MapKey entry = MapKey.of(map, type, property, conversion);
      ConfigurationPropertyName first = set.putIfAbsent(entry.key(), entry.name());
      if (first != null && !first.equals(entry.name())) {
        throw twoNames(first, entry.name());
      }
    }
    if (set.isEmpty()) {
      return;
    }
    for (ConfigurationPropertyName property : below(map, context, /* inSettings= */ false)) {
      MapKey entry = MapKey.of(map, type, property, conversion);
      ConfigurationPropertyName own = set.remove(entry.key()); // the first source counts
      // A setting replaces a single value or a list as a whole anyway.
      boolean hasFields =
          entry.name().isAncestorOf(property)
              && !property.isNumericIndex(entry.name().getNumberOfElements());
      if (own != null && hasFields && !own.equals(entry.name())) {
        throw twoNames(own, entry.name());
      }
    }
  }

  private static DamagedEntry twoNames(
      ConfigurationPropertyName one, ConfigurationPropertyName other) {
    return new DamagedEntry(
        " would give one entry of a map the two names "
            + spelled(one)
            + " and "
            + spelled(other)
            + ": keep to the spelling that it has");
  }

  private static String spelled(ConfigurationPropertyName entry) {
    String key = entry.getLastElement(ConfigurationPropertyName.Form.ORIGINAL);
    return entry.getParent() + (entry.isLastElementIndexed() ? "[" + key + "]" : "." + key);
  }

  /** Returns the properties below a name, of the settings or of all other sources. */
  static List<ConfigurationPropertyName> below(
      ConfigurationPropertyName map, BindContext context, boolean inSettings) {
    List<ConfigurationPropertyName> found = new ArrayList<>();
    for (ConfigurationPropertySource source : context.getSources()) {
      if (source instanceof IterableConfigurationPropertySource names
          && SettingsSource.is(source.getUnderlyingSource()) == inSettings) {
        names.stream().filter(map::isAncestorOf).forEach(found::add);
      }
    }
    return found;
  }
}
