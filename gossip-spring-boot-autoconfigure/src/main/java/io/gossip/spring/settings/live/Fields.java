package io.gossip.spring.settings.live;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.LinkedList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.core.CollectionFactory;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/** The fields of objects, and copies of their values. */
final class Fields {
  private static final Set<Class<?>> COPIED =
      Set.of(
          ArrayList.class,
          LinkedList.class,
          HashSet.class,
          LinkedHashSet.class,
          TreeSet.class,
          HashMap.class,
          LinkedHashMap.class,
          TreeMap.class,
          EnumMap.class,
          ConcurrentHashMap.class,
          Properties.class,
          CopyOnWriteArrayList.class);

  private Fields() {}

  /** Returns the instance fields that can be read, inherited ones included. */
  static List<Field> of(Class<?> type) {
    List<Field> fields = new ArrayList<>();
    ReflectionUtils.doWithFields(
        type,
        fields::add,
        field -> !Modifier.isStatic(field.getModifiers()) && field.trySetAccessible());
    return fields;
  }

  /** Returns the static fields that can be read, and that a setter could fill. */
  static Stream<Field> staticOf(Class<?> type) {
    return Stream.of(ClassUtils.getUserClass(type).getDeclaredFields())
        .filter(field ->
            Modifier.isStatic(field.getModifiers())
                && !Modifier.isFinal(field.getModifiers())
                && field.trySetAccessible());
  }

  /**
   * Returns whether {@link #of} has all instance fields, which is not so for a subclass of a map.
   */
  static boolean areAllOpen(Class<?> type) {
    List<Field> all = new ArrayList<>();
    ReflectionUtils.doWithFields(type, all::add, field -> !Modifier.isStatic(field.getModifiers()));
    return !type.isHidden() && all.stream().allMatch(Field::trySetAccessible);
  }

  /** Returns a copy of a usual collection or map, and any other value itself. */
  static @Nullable Object copyOf(@Nullable Object value) {
    return withElements(value, UnaryOperator.identity());
  }

  /**
   * Returns what lies in the usual collections and maps, at any depth, or any other value itself.
   */
  static Stream<Object> elementsOf(@Nullable Object value) {
    if (value == null || !COPIED.contains(value.getClass())) {
      return Stream.ofNullable(value);
    }
    Collection<?> elements = value instanceof Map<?, ?> map ? map.values() : (Collection<?>) value;
    return Stream.of(elements.toArray()).flatMap(Fields::elementsOf);
  }

  /** Returns a copy in which the {@linkplain #elementsOf elements} are replaced. */
  static @Nullable Object withElements(@Nullable Object value, UnaryOperator<Object> replacement) {
    if (value == null) {
      return null;
    }
    if (!COPIED.contains(value.getClass())) {
      return replacement.apply(value);
    }
    if (value instanceof Collection<?> elements) {
      Collection<Object> copy =
          value instanceof List
              ? CollectionFactory.createCollection(value.getClass(), elements.size())
              : CollectionFactory.createApproximateCollection(elements, elements.size());
      copy.addAll(
          Stream.of(elements.toArray()).map(each -> withElements(each, replacement)).toList());
      return copy;
    }
    Map<Object, Object> copy = copyOfMap((Map<?, ?>) value);
    copy.replaceAll((key, each) -> withElements(each, replacement));
    return copy;
  }

  /** Returns a copy that can be changed, of the same kind. */
  static Map<Object, Object> copyOfMap(Map<?, ?> map) {
    boolean hasOwnKind =
        !(map instanceof SortedMap)
            && Modifier.isPublic(map.getClass().getModifiers())
            && ClassUtils.hasConstructor(map.getClass());
    Map<Object, Object> copy =
        hasOwnKind
            ? CollectionFactory.createMap(map.getClass(), map.size())
            : CollectionFactory.createApproximateMap(map, map.size());
    copy.putAll(map);
    return copy;
  }
}
