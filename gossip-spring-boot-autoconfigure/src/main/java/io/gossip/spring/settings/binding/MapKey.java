package io.gossip.spring.settings.binding;

import io.gossip.spring.support.beans.PropertyNames;
import java.util.Collection;
import java.util.Objects;
import java.util.Properties;
import java.util.stream.IntStream;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.core.ResolvableType;
import org.springframework.core.convert.ConversionService;

/**
 * The entry of a map that a property belongs to.
 *
 * @param name the beginning of the property that names the entry
 * @param key the key that Spring Boot would choose
 */
public record MapKey(ConfigurationPropertyName name, Object key) {

  /** Returns the entry for a property below the name of a map. */
  public static MapKey of(
      ConfigurationPropertyName map,
      ResolvableType mapType,
      ConfigurationPropertyName property,
      ConversionService conversion) {
    int first = map.getNumberOfElements();
    ConfigurationPropertyName name =
        property.chop(endOfKey(property, first, valuesOf(mapType).toClass()));
    Class<?> keyType = mapType.asMap().getGeneric(0).toClass();
    return new MapKey(
        name,
        Objects.requireNonNull(conversion.convert(PropertyNames.asWritten(name, first), keyType)));
  }

  /** Returns the type of the values of a map. */
  public static ResolvableType valuesOf(ResolvableType mapType) {
    return Properties.class.isAssignableFrom(mapType.toClass())
        ? ResolvableType.forClass(String.class)
        : mapType.asMap().getGeneric(1);
  }

  private static int endOfKey(ConfigurationPropertyName property, int first, Class<?> valueType) {
    int all = property.getNumberOfElements();
    if (Collection.class.isAssignableFrom(valueType) || valueType.isArray()) {
      return IntStream.range(first + 1, all)
          .filter(property::isNumericIndex)
          .findFirst()
          .orElse(all);
    }
    boolean isScalar =
        valueType.isEnum()
            || (valueType != Object.class && valueType.getName().startsWith("java.lang"));
    return isScalar ? all : first + 1;
  }
}
