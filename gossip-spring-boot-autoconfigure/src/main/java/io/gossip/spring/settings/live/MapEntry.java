package io.gossip.spring.settings.live;

import io.gossip.spring.beans.PropertyNames;
import java.util.Collection;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.concurrent.ConcurrentMap;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.core.ResolvableType;
import org.springframework.core.convert.ConversionService;

/**
 * An entry of a map in a bean. A change replaces the map by a copy, unless it is a concurrent one.
 */
record MapEntry(ConfigurationPropertyName name, Bindable<?> type, Place parent, Object key)
    implements Place {
  private static final Pattern PLAIN = Pattern.compile("[\\w.-]+");

  /** Returns the entry that a property belongs to, with the key that Spring Boot would choose. */
  static MapEntry of(
      Place parent,
      Map<?, ?> map,
      ConfigurationPropertyName property,
      ConversionService conversion) {
    ResolvableType mapType = parent.type().getType().asMap();
    ResolvableType valueType =
        map instanceof Properties ? ResolvableType.forClass(String.class) : mapType.getGeneric(1);
    int first = parent.name().getNumberOfElements();
    int end = endOfKey(property, first, valueType.toClass());
    Bindable<?> type;
    if (valueType.toClass() != Object.class) {
      type = Bindable.of(valueType);
    } else {
      type =
          end < property.getNumberOfElements()
              ? Bindable.mapOf(String.class, Object.class)
              : Bindable.of(Object.class);
    }
    String text = PropertyNames.asWritten(property.chop(end), first);
    Object key = Objects.requireNonNull(conversion.convert(text, mapType.getGeneric(0).toClass()));
    ConfigurationPropertyName name = property.chop(end);
    return new MapEntry(
        name, type, parent, name.isLastElementIndexed() ? key : inHeldSpelling(map, key));
  }

  /** A key with dots has two names, with and without brackets. Only the whole map looks at both. */
  @Override
  public @Nullable Object bind(Binder binder) {
    Object value = Place.super.bind(binder);
    return value == null
            && key.toString().contains(".")
            && parent.bind(binder) instanceof Map<?, ?> all
        ? all.get(key)
        : value;
  }

  @Override
  public @Nullable Object get() {
    return map().get(key);
  }

  @Override
  public void set(@Nullable Object value) {
    Map<Object, Object> held = map();
    boolean isInPlace = held instanceof ConcurrentMap || !parent.isWritable();
    Map<Object, Object> changed = isInPlace ? held : Fields.copyOfMap(held);
    if (value == null) {
      changed.remove(key);
    } else {
      changed.put(key, value);
    }
    if (!isInPlace) {
      parent.set(changed);
    }
  }

  @SuppressWarnings("unchecked") // key and value are converted to the types of the map
  private Map<Object, Object> map() {
    return (Map<Object, Object>) Objects.requireNonNull(parent.get());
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

  private static Object inHeldSpelling(Map<?, ?> map, Object key) {
    if (key instanceof String text && !map.containsKey(key)) {
      ConfigurationPropertyName wanted = ConfigurationPropertyName.adapt(text, '.');
      for (Object held : map.keySet()) {
        if (held instanceof String other
            && PLAIN.matcher(other).matches()
            && ConfigurationPropertyName.adapt(other, '.').equals(wanted)) {
          return held;
        }
      }
    }
    return key;
  }
}
