package io.gossip.spring.settings.binding;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.BeanInstantiationException;
import org.springframework.beans.BeanUtils;
import org.springframework.util.ReflectionUtils;

/**
 * Finds defaults that all objects of a class share, such as a static {@code ArrayList}. Spring Boot
 * binds into them, so a trial on a copy would change the real bean.
 */
@SuppressWarnings("ReferenceEquality") // it asks whether two beans hold the same object
final class SharedDefaults {

  private static final int MOST_DEPTH = 4;
  private static final Pattern IMMUTABLE =
      Pattern.compile("Immutable|Unmodifiable|Empty|Singleton|Arrays");

  private SharedDefaults() {}

  /** Compares two new objects. Their constructor must have no lasting effect. */
  static boolean existIn(Class<?> type) {
    try {
      return share(BeanUtils.instantiateClass(type), BeanUtils.instantiateClass(type), type, 0);
    } catch (BeanInstantiationException e) {
      return false; // then a trial gets no copy either
    }
  }

  private static boolean share(
      @Nullable Object one, @Nullable Object other, Class<?> bean, int depth) {
    if (one == null || other == null || one.getClass() != other.getClass() || depth > MOST_DEPTH) {
      return false;
    }
    Class<?> type = one.getClass();
    if (one instanceof Collection || one instanceof Map) {
      return (one == other && !IMMUTABLE.matcher(type.getName()).find())
          || (one instanceof Map<?, ?> some
              && other instanceof Map<?, ?> others
              && some.keySet().stream()
                  .anyMatch(key -> share(some.get(key), others.get(key), bean, depth + 1)));
    }
    if (type.getClassLoader() == null
        || type.isEnum()
        || !Origins.areOfOneProject(type.getName(), bean.getName())) {
      return false;
    }
    if (one == other) {
      return Stream.of(type.getMethods()).anyMatch(each -> each.getName().startsWith("set"));
    }
    List<Field> fields = new ArrayList<>();
    ReflectionUtils.doWithFields(
        type,
        fields::add,
        field -> !Modifier.isStatic(field.getModifiers()) && field.trySetAccessible());
    return fields.stream()
        .anyMatch(field ->
            share(
                ReflectionUtils.getField(field, one),
                ReflectionUtils.getField(field, other),
                bean,
                depth + 1));
  }
}
