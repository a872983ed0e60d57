package io.gossip.spring.settings.binding;

import java.beans.PropertyDescriptor;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.BeanUtils;
import org.springframework.beans.BeanWrapper;
import org.springframework.beans.BeanWrapperImpl;
import org.springframework.boot.context.properties.bind.AbstractBindHandler;
import org.springframework.boot.context.properties.bind.BindContext;
import org.springframework.boot.context.properties.bind.BindHandler;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;

/**
 * Fails a binding in which settings have only some fields of an object that the class itself puts
 * into a list. Spring Boot replaces that object, so the next start would lose its other fields.
 */
final class ElementsFromCode extends AbstractBindHandler {

  private final Map<ConfigurationPropertyName, Object> fromCode = new HashMap<>();

  ElementsFromCode(BindHandler parent) {
    super(parent);
  }

  @Override
  public <T> @Nullable Bindable<T> onStart(
      ConfigurationPropertyName name, Bindable<T> target, BindContext context) {
    Supplier<T> getter = target.getValue();
    Class<?> type = target.getType().toClass();
    if (getter != null && List.class.isAssignableFrom(type)) {
      try {
        for (ConfigurationPropertyName property :
            DoubledEntries.below(name, context, /* inSettings= */ true)) {
          ConfigurationPropertyName entry = property.chop(name.getNumberOfElements() + 1);
          Object held = entry.isAncestorOf(property) ? heldAt(entry, getter.get()) : null;
          if (held != null) {
            fromCode.put(entry, held);
          }
        }
      } catch (RuntimeException e) {
        // Spring Boot also takes a getter that throws for one without a value.
      }
    }
    return super.onStart(name, target, context);
  }

  @Override
  public @Nullable Object onSuccess(
      ConfigurationPropertyName name, Bindable<?> target, BindContext context, Object result) {
    Object held = fromCode.remove(name);
    if (held != null
        && result.getClass().isInstance(held)
        && DoubledEntries.below(name, context, /* inSettings= */ false).isEmpty()) {
      List<ConfigurationPropertyName> set =
          DoubledEntries.below(name, context, /* inSettings= */ true);
      List<String> lost =
          differences(held, result)
              .filter(field -> !set.contains(name.append(SettingKeys.parse(field))))
              .toList();
      if (!lost.isEmpty()) {
        throw new DamagedEntry(
            " would replace an entry that the code has created, and lose "
                + lost
                + ": set these in the same update, or move the entry to the configuration");
      }
    }
    return super.onSuccess(name, target, context, result);
  }

  private static @Nullable Object heldAt(
      ConfigurationPropertyName entry, @Nullable Object container) {
    if (container instanceof List<?> list
        && entry.isNumericIndex(entry.getNumberOfElements() - 1)) {
      int index = Integer.parseInt(entry.getLastElement(ConfigurationPropertyName.Form.UNIFORM));
      return index < list.size() ? list.get(index) : null;
    }
    return null;
  }

  private static Stream<String> differences(Object held, Object bound) {
    BeanWrapper before = new BeanWrapperImpl(held);
    BeanWrapper after = new BeanWrapperImpl(bound);
    return Stream.of(after.getPropertyDescriptors())
        .filter(each ->
            each.getReadMethod() != null
                && each.getWriteMethod() != null
                && BeanUtils.isSimpleValueType(each.getPropertyType()))
        .map(PropertyDescriptor::getName)
        .filter(field ->
            !Objects.equals(before.getPropertyValue(field), after.getPropertyValue(field)));
  }
}
