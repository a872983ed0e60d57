package io.gossip.spring.cache;

import java.lang.reflect.Field;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.springframework.cache.interceptor.SimpleKey;
import org.springframework.util.ReflectionUtils;

/**
 * The keys of one cache as text. The first letter is the type, because {@code 7}, {@code 7L} and
 * {@code "7"} are three keys. Thread-safe.
 *
 * <p>No class is loaded for a text: an enum is read only if a key of this cache has had its type.
 */
final class KeyText {

  /** A {@link SimpleKey} has no method that returns its parts. */
  static final @Nullable Field PARTS = partsField();

  private record Type(char letter, Class<?> type, Function<String, Object> reader) {}

  private static final List<Type> TYPES =
      List.of(
          new Type('s', String.class, text -> text),
          new Type('l', Long.class, Long::valueOf),
          new Type('i', Integer.class, Integer::valueOf),
          new Type('u', UUID.class, UUID::fromString),
          new Type('h', Short.class, Short::valueOf),
          new Type('b', Byte.class, Byte::valueOf),
          new Type('d', Double.class, Double::valueOf),
          new Type('f', Float.class, Float::valueOf),
          new Type('I', BigInteger.class, BigInteger::new),
          new Type('D', BigDecimal.class, BigDecimal::new),
          new Type('z', Boolean.class, Boolean::valueOf),
          new Type('c', Character.class, text -> text.charAt(0)));

  private final Map<String, Class<?>> enums = new ConcurrentHashMap<>();

  /** Returns the text of a key, or {@code null} if its type has none. */
  static @Nullable String write(Object key) {
    @Nullable Object[] parts = parts(key);
    if (parts == null) {
      return writePart(key);
    }
    StringBuilder all = new StringBuilder("k");
    for (Object part : parts) {
      String text = part == null ? "" : writePart(part);
      if (text == null) {
        return null;
      }
      all.append(text.length()).append(':').append(text);
    }
    return all.toString();
  }

  /** Remembers the enum types in a key. */
  void learn(@Nullable Object key) {
    if (key instanceof Enum<?> constant) {
      enums.putIfAbsent(constant.getDeclaringClass().getName(), constant.getDeclaringClass());
    }
    @Nullable Object[] parts = parts(key);
    if (parts != null) {
      for (Object part : parts) {
        learn(part);
      }
    }
  }

  /** Returns the key for a text, or {@code null} if the text cannot be read. */
  @Nullable Object read(String text) {
    try {
      return text.startsWith("k") ? readSimpleKey(text) : readPart(text);
    } catch (IllegalArgumentException | IndexOutOfBoundsException e) {
      return null;
    }
  }

  private static @Nullable String writePart(Object part) {
    if (part instanceof Enum<?> constant) {
      return "e" + constant.getDeclaringClass().getName() + "/" + constant.name();
    }
    for (Type type : TYPES) {
      if (type.type == part.getClass()) {
        return type.letter + part.toString();
      }
    }
    return null;
  }

  private SimpleKey readSimpleKey(String text) {
    List<@Nullable Object> parts = new ArrayList<>();
    int index = 1;
    while (index < text.length()) {
      int colon = text.indexOf(':', index);
      index = colon + 1 + Integer.parseInt(text.substring(index, colon));
      String part = text.substring(colon + 1, index);
      parts.add(part.isEmpty() ? null : readPart(part));
    }
    return new SimpleKey(parts.toArray());
  }

  private Object readPart(String text) {
    for (Type type : TYPES) {
      if (type.letter == text.charAt(0)) {
        return type.reader.apply(text.substring(1));
      }
    }
    int slash = text.indexOf('/');
    Class<?> type = text.startsWith("e") ? enums.get(text.substring(1, slash)) : null;
    if (type != null) {
      String name = text.substring(slash + 1);
      for (Object constant : type.getEnumConstants()) {
        if (((Enum<?>) constant).name().equals(name)) {
          return constant;
        }
      }
    }
    throw new IllegalArgumentException("unknown type of key");
  }

  private static @Nullable Object @Nullable [] parts(@Nullable Object key) {
    return PARTS != null && key != null && key.getClass() == SimpleKey.class
        ? (Object[]) ReflectionUtils.getField(PARTS, key)
        : null;
  }

  private static @Nullable Field partsField() {
    Field field = ReflectionUtils.findField(SimpleKey.class, "params", Object[].class);
    return field != null && field.trySetAccessible() ? field : null;
  }
}
