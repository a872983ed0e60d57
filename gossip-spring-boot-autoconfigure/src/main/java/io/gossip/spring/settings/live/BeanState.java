package io.gossip.spring.settings.live;

import java.lang.reflect.Field;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.springframework.util.ReflectionUtils;

/** The values of the fields of a bean and of its {@link Parts}, at one moment. */
@SuppressWarnings("ReferenceEquality") // a copy may be equal to the bean
final class BeanState {

  /** A field of one object. */
  record Slot(Object owner, Field field) {
    @Nullable Object get() {
      return ReflectionUtils.getField(field, owner);
    }

    void set(@Nullable Object value) {
      ReflectionUtils.setField(field, owner, value);
    }

    @Override
    public boolean equals(@Nullable Object other) {
      return other instanceof Slot slot && slot.owner == owner && slot.field.equals(field);
    }

    @Override
    public int hashCode() {
      return 31 * System.identityHashCode(owner) + field.hashCode();
    }
  }

  final Object bean;
  final Parts parts;
  final Map<Slot, @Nullable Object> values = new LinkedHashMap<>();

  /** Creates one without values. */
  BeanState(Object bean, Parts parts) {
    this.parts = parts;
    this.bean = bean;
  }

  static BeanState of(Object bean, Parts parts) {
    return of(bean, parts, UnaryOperator.identity());
  }

  /** Returns the state of a copy, with each of its objects named by the one that it stands for. */
  static BeanState of(Object copy, Parts parts, UnaryOperator<Object> original) {
    BeanState state = new BeanState(original.apply(copy), parts);
    state.read(copy, original);
    return state;
  }

  /** Returns this state for another instance of the bean. */
  BeanState movedTo(Object replacement) {
    BeanState moved = new BeanState(replacement, parts);
    values.forEach((slot, value) ->
        moved.values.put(slot.owner == bean ? new Slot(replacement, slot.field) : slot, value));
    return moved;
  }

  /** Returns whether a slot has an equal value, with the very same parts. */
  boolean has(Slot slot, @Nullable Object value) {
    return values.containsKey(slot)
        && Objects.equals(values.get(slot), value)
        && parts.in(values.get(slot)).equals(parts.in(value));
  }

  private void read(Object part, UnaryOperator<Object> original) {
    for (Field field : Fields.of(part.getClass())) {
      Slot slot = new Slot(original.apply(part), field);
      if (!values.containsKey(slot)) {
        Object value = ReflectionUtils.getField(field, part);
        values.put(slot, Fields.withElements(value, original));
        parts.in(value).forEach(inner -> read(inner, original));
      }
    }
  }
}
