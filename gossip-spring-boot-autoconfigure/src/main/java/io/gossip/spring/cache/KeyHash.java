package io.gossip.spring.cache;

import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.net.URI;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Currency;
import java.util.Date;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.util.ClassUtils;
import org.springframework.util.ConcurrentReferenceHashMap;
import org.springframework.util.ObjectUtils;
import org.springframework.util.ReflectionUtils;

/**
 * A hash of a key's structure, which is the same for equal keys in all processes. {@code hashCode}
 * is not: that of an enum differs.
 *
 * @param value the hash; the key's {@code hashCode} if the structure is not known
 * @param shapes the application's classes in the key
 * @param unknown a class in the key whose equality may not follow its structure; {@code null} if
 *     there is none
 */
record KeyHash(long value, Set<Shape> shapes, @Nullable Class<?> unknown) {

  /**
   * Hashes of the name of a class and of the fields that it compares. Members with two versions of
   * a class notice it by these.
   */
  record Shape(int name, int fields) {
    static Shape of(Class<?> type, @Nullable List<Field> fields) {
      return new Shape(
          ClassUtils.getShortName(type).hashCode(),
          fields == null
              ? 0
              : fields.stream()
                  .map(field -> field.getName() + " " + field.getType().getSimpleName())
                  .toList()
                  .hashCode());
    }
  }

  private record Structure(@Nullable List<Field> fields, Set<Shape> shapes) {}

  private static final int MOST_DEPTH = 16;

  /** Equal objects of these classes have the same text. */
  private static final Set<Class<?>> VALUES =
      Set.of(
          String.class,
          Long.class,
          Integer.class,
          Short.class,
          Byte.class,
          Boolean.class,
          Character.class,
          UUID.class,
          BigInteger.class,
          BigDecimal.class,
          Locale.class,
          Currency.class,
          Class.class,
          Method.class);

  private static final Map<Class<?>, Structure> structures = new ConcurrentReferenceHashMap<>();

  static KeyHash of(Object key) {
    Walk walk = new Walk();
    long value = walk.hash(key, 0);
    return new KeyHash(walk.unknown == null ? value : key.hashCode(), walk.shapes, walk.unknown);
  }

  /** Returns the hash in a text of {@link #text}; {@code null} for any other text. */
  static @Nullable KeyHash read(String text) {
    if (!text.startsWith("#")) {
      return null;
    }
    try {
      ByteBuffer bytes = ByteBuffer.wrap(HexFormat.of().parseHex(text.substring(1)));
      KeyHash hash = new KeyHash(bytes.getLong(), new HashSet<>(), null);
      while (bytes.hasRemaining()) {
        hash.shapes.add(new Shape(bytes.getInt(), bytes.getInt()));
      }
      return hash;
    } catch (IllegalArgumentException | BufferUnderflowException e) {
      return null;
    }
  }

  String text() {
    ByteBuffer bytes = ByteBuffer.allocate(Long.BYTES * (1 + shapes.size())).putLong(value);
    shapes.forEach(shape -> bytes.putInt(shape.name).putInt(shape.fields));
    return "#" + HexFormat.of().formatHex(bytes.array());
  }

  /** An object of an unknown class, such as a proxy, may equal one of any of its superclasses. */
  private static Structure structureOf(Class<?> type) {
    List<Field> fields = EqualsFields.of(type);
    return new Structure(
        fields,
        fields != null
            ? Set.of(Shape.of(type, fields))
            : Stream.<Class<?>>iterate(type, Objects::nonNull, Class::getSuperclass)
                .map(each -> Shape.of(each, null))
                .collect(Collectors.toUnmodifiableSet()));
  }

  private static final class Walk {
    Set<Shape> shapes = Set.of();
    @Nullable Class<?> unknown;

    long hash(@Nullable Object part, int depth) {
      if (part == null || unknown != null) {
        return 0;
      }
      String text = textOf(part);
      long hash = 1;
      if (text != null) {
        for (int i = 0; i < text.length(); i++) {
          hash = mix(hash + text.charAt(i));
        }
        return hash;
      }
      Collection<?> parts = depth < MOST_DEPTH ? partsOf(part) : null;
      if (parts == null) {
        unknown = part.getClass();
        return 0;
      }
      boolean hasOrder = !(parts instanceof Set);
      for (Object each : parts) {
        long next = mix(hash(each, depth + 1));
        hash = hasOrder ? mix(hash + next) : hash + next;
      }
      return hash;
    }

    @SuppressWarnings("JavaUtilDate") // applications have such keys
    private static @Nullable String textOf(Object part) {
      if (VALUES.contains(part.getClass())
          || part.getClass().getPackageName().equals("java.time")) {
        return part.toString();
      } else if (part instanceof Enum<?> constant) {
        return constant.name();
      } else if (part instanceof Double || part instanceof Float) {
        return Double.toHexString(((Number) part).doubleValue() + 0.0); // -0.0 == 0.0
      } else if (part instanceof Date date) {
        return Long.toString(date.getTime());
      }
      return part instanceof URI ? part.toString().toLowerCase(Locale.ROOT) : null;
    }

    private @Nullable Collection<?> partsOf(Object whole) {
      @Nullable Object[] ofSimpleKey = KeyText.parts(whole);
      if (ofSimpleKey != null) {
        return Arrays.asList(ofSimpleKey);
      } else if (whole.getClass().isArray()) {
        return Arrays.asList(ObjectUtils.toObjectArray(whole));
      } else if (whole instanceof Optional<?> optional) {
        return optional.stream().toList();
      } else if (whole instanceof List<?> list) {
        return list;
      } else if (whole instanceof Set<?> set) {
        return unordered(set, set instanceof SortedSet<?> sorted && sorted.comparator() != null);
      } else if (whole instanceof Map<?, ?> map) {
        return unordered(
            map.entrySet(), map instanceof SortedMap<?, ?> sorted && sorted.comparator() != null);
      } else if (whole instanceof Map.Entry<?, ?> entry) {
        return Arrays.asList(entry.getKey(), entry.getValue());
      }
      return fieldsOf(whole);
    }

    private @Nullable List<?> fieldsOf(Object whole) {
      Structure structure = structures.get(whole.getClass());
      if (structure == null) {
        structure = structureOf(whole.getClass());
        structures.put(whole.getClass(), structure);
      }
      add(structure.shapes);
      if (structure.fields == null) {
        return null;
      }
      List<@Nullable Object> values = new ArrayList<>(structure.fields.size());
      for (Field field : structure.fields) {
        values.add(ReflectionUtils.getField(field, whole));
      }
      return values;
    }

    /** Most keys have one class, whose set is then not copied. */
    private void add(Set<Shape> more) {
      if (shapes.isEmpty()) {
        shapes = more;
      } else if (!shapes.containsAll(more)) {
        shapes = new LinkedHashSet<>(shapes);
        shapes.addAll(more);
      }
    }

    /** With a comparator, a set can equal one that has other elements. */
    private @Nullable Set<?> unordered(Set<?> parts, boolean hasComparator) {
      add(Set.of(Shape.of(Set.class, hasComparator ? null : List.of())));
      return hasComparator ? null : parts;
    }

    private static long mix(long value) {
      long product = (value + 1) * 0x9e3779b97f4a7c15L;
      return product ^ (product >>> 29);
    }
  }
}
