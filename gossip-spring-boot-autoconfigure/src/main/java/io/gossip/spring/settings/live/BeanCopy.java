package io.gossip.spring.settings.live;

import io.gossip.spring.settings.live.BeanState.Slot;
import java.lang.invoke.VarHandle;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.springframework.objenesis.SpringObjenesis;
import org.springframework.util.ReflectionUtils;

/** A copy of a bean and its parts, on which code runs unseen by the readers of the bean. */
final class BeanCopy {
  private final IdentityHashMap<Object, Object> copies = new IdentityHashMap<>();
  private final IdentityHashMap<Object, Object> originals = new IdentityHashMap<>();

  /** The state after the code has run. */
  final BeanState result;

  /** Runs code on a copy that has this state. Throws what the code throws. */
  @SuppressWarnings("ReferenceEquality") // a copy may be equal to the bean
  BeanCopy(BeanState input, Consumer<Object> code) {
    SpringObjenesis blank = new SpringObjenesis();
    Object root = blank.newInstance(input.bean.getClass());
    copies.put(input.bean, root);
    for (Slot slot : input.values.keySet()) {
      copies.computeIfAbsent(slot.owner(), part -> blank.newInstance(part.getClass()));
    }
    copies.forEach((original, copy) -> originals.put(copy, original));
    // A set compares its elements, so they need their values before it is filled.
    input.values.forEach((slot, value) -> inCopy(slot).set(value));
    input.values.forEach(
        (slot, value) -> inCopy(slot).set(Fields.withElements(value, this::copyOf)));
    try {
      code.accept(root);
    } finally { // undoes "INSTANCE = this"
      Fields.staticOf(root.getClass())
          .filter(field -> ReflectionUtils.getField(field, null) == root)
          .forEach(field -> ReflectionUtils.setField(field, null, input.bean));
    }
    result = BeanState.of(root, input.parts, this::originalOf);
  }

  /**
   * Gives the bean and its parts the values that differ from their present state. New parts are
   * complete before a reader can reach them.
   */
  void copyBack(BeanState present) {
    result.values.keySet().stream()
        .filter(slot -> !present.values.containsKey(slot))
        .forEach(slot -> slot.set(valueFor(slot)));
    Map<Slot, @Nullable Object> changed = new LinkedHashMap<>();
    result.values.forEach((slot, value) -> {
      if (present.values.containsKey(slot) && !present.has(slot, value)) {
        changed.put(slot, valueFor(slot));
      }
    });
    VarHandle.releaseFence(); // the fields need not be volatile
    changed.forEach(Slot::set);
  }

  /**
   * A collection stays the same object where it can, because the code may have kept a view of it.
   */
  private @Nullable Object valueFor(Slot slot) {
    Object value = inCopy(slot).get();
    return Fields.elementsOf(value).anyMatch(originals::containsKey)
        ? Fields.withElements(value, this::originalOf)
        : value;
  }

  private Slot inCopy(Slot slot) {
    return new Slot(copyOf(slot.owner()), slot.field());
  }

  private Object copyOf(Object original) {
    return copies.getOrDefault(original, original);
  }

  private Object originalOf(Object copy) {
    return originals.getOrDefault(copy, copy);
  }
}
