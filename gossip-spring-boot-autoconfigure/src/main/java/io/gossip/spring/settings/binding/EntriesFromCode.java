package io.gossip.spring.settings.binding;

import java.lang.reflect.Modifier;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.BeanUtils;
import org.springframework.boot.context.properties.bind.AbstractBindHandler;
import org.springframework.boot.context.properties.bind.BindContext;
import org.springframework.boot.context.properties.bind.BindHandler;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.convert.ApplicationConversionService;
import org.springframework.core.CollectionFactory;
import org.springframework.objenesis.SpringObjenesis;
import org.springframework.util.ReflectionUtils;

/**
 * Lets a setting change one part of an object that code has put into a map, as it does in a running
 * bean. Spring Boot would replace that object, and lose its other parts. It serves one binding.
 */
public final class EntriesFromCode extends AbstractBindHandler {

  private final Map<ConfigurationPropertyName, Object> copies = new HashMap<>();

  /** Adds this to another handler. */
  public EntriesFromCode(BindHandler parent) {
    super(parent);
  }

  @Override
  @SuppressWarnings("unchecked") // the copy is an instance of the target's type
  public <T> @Nullable Bindable<T> onStart(
      ConfigurationPropertyName name, Bindable<T> target, BindContext context) {
    Class<?> type = target.getType().toClass();
    Object copy = copies.remove(name);
    Bindable<T> filled = type.isInstance(copy) ? target.withExistingValue((T) copy) : target;
    if (Map.class.isAssignableFrom(type)) {
      try {
        copyEntries(name, filled, context);
      } catch (RuntimeException e) {
        // The getter throws, or the entry cannot be found or copied: Spring Boot builds a new one.
      }
    }
    return super.onStart(name, filled, context);
  }

  private void copyEntries(
      ConfigurationPropertyName name, Bindable<?> target, BindContext context) {
    List<ConfigurationPropertyName> set =
        DoubledEntries.below(name, context, /* inSettings= */ true);
    Supplier<?> getter = target.getValue();
    if (set.isEmpty() || getter == null || !(getter.get() instanceof Map<?, ?> map)) {
      return;
    }
    for (ConfigurationPropertyName property : set) {
      MapKey entry =
          MapKey.of(
              name, target.getType(), property, ApplicationConversionService.getSharedInstance());
      Object held = entry.name().isAncestorOf(property) ? map.get(entry.key()) : null;
      // A configured entry replaces that from code without settings too.
      if (held != null
          && DoubledEntries.below(entry.name(), context, /* inSettings= */ false).isEmpty()) {
        copies.computeIfAbsent(entry.name(), any -> copyOf(held));
      }
    }
  }

  /** The object may be a constant. Returns {@code null} for one that cannot be changed in parts. */
  private static @Nullable Object copyOf(Object held) {
    if (held instanceof Map<?, ?> map) {
      Map<Object, Object> copy = CollectionFactory.createApproximateMap(map, map.size());
      copy.putAll(map);
      return copy;
    }
    Class<?> type = held.getClass();
    if (Stream.of(BeanUtils.getPropertyDescriptors(type))
        .allMatch(each -> each.getWriteMethod() == null)) {
      return null;
    }
    Object copy = new SpringObjenesis().newInstance(type);
    ReflectionUtils.doWithFields(
        type,
        field -> {
          ReflectionUtils.makeAccessible(field);
          field.set(copy, field.get(held));
        },
        field -> !Modifier.isStatic(field.getModifiers()));
    return copy;
  }
}
