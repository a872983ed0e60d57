package io.gossip.spring.settings.live;

import io.gossip.spring.settings.binding.MapKey;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.concurrent.ConcurrentMap;
import java.util.regex.Pattern;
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
    ResolvableType mapType =
        map instanceof Properties
            ? ResolvableType.forClass(Properties.class)
            : parent.type().getType();
    ResolvableType valueType = MapKey.valuesOf(mapType);
    MapKey entry = MapKey.of(parent.name(), mapType, property, conversion);
    ConfigurationPropertyName name = entry.name();
    Bindable<?> type;
    if (valueType.toClass() != Object.class) {
      type = Bindable.of(valueType);
    } else {
      type =
          name.isAncestorOf(property)
              ? Bindable.mapOf(String.class, Object.class)
              : Bindable.of(Object.class);
    }
    Object key = entry.key();
    return new MapEntry(
        name, type, parent, name.isLastElementIndexed() ? key : inHeldSpelling(map, key));
  }

  /** A key may have two names, with and without brackets. Only the whole map looks at both. */
  @Override
  public @Nullable Object bind(Binder binder) {
    Object value = Place.super.bind(binder);
    return value == null && parent.bind(binder) instanceof Map<?, ?> all ? all.get(key) : value;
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
