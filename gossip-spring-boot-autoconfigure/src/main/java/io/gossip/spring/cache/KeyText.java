package io.gossip.spring.cache;

import java.lang.reflect.Field;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.cache.interceptor.SimpleKey;
import org.springframework.util.ReflectionUtils;

/**
 * Simple keys as text; all others travel as a {@link KeyHash}. The first letter is the type,
 * because {@code 7}, {@code 7L} and {@code "7"} are three keys.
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

  private static final Map<Class<?>, Type> BY_CLASS =
      TYPES.stream().collect(Collectors.toMap(Type::type, type -> type));

  /** The most characters of a string, and the most parts of a key. Any text then fits a message. */
  private static final int MOST_LENGTH = 512;

  private static final int MOST_PARTS = 16;

  private KeyText() {}

  static boolean hasText(Object key) {
    @Nullable Object[] parts = parts(key);
    if (parts == null) {
      return typeOf(key) != null;
    }
    for (Object part : parts) {
      if (part != null && typeOf(part) == null) {
        return false;
      }
    }
    return parts.length <= MOST_PARTS;
  }

  /** Returns the text of a key that has one. */
  static String write(Object key) {
    @Nullable Object[] parts = parts(key);
    if (parts == null) {
      return writePart(key);
    }
    StringBuilder all = new StringBuilder("k");
    for (Object part : parts) {
      String text = part == null ? "" : writePart(part);
      all.append(text.length()).append(':').append(text);
    }
    return all.toString();
  }

  /** Returns the key for a text, or {@code null} if the text cannot be read. */
  static @Nullable Object read(String text) {
    try {
      return text.startsWith("k") ? readSimpleKey(text) : readPart(text);
    } catch (IllegalArgumentException | IndexOutOfBoundsException e) {
      return null;
    }
  }

  private static String writePart(Object part) {
    return Objects.requireNonNull(typeOf(part)).letter + part.toString();
  }

  private static @Nullable Type typeOf(Object part) {
    boolean canBeLong =
        part instanceof String || part instanceof BigInteger || part instanceof BigDecimal;
    return canBeLong && part.toString().length() > MOST_LENGTH
        ? null
        : BY_CLASS.get(part.getClass());
  }

  private static SimpleKey readSimpleKey(String text) {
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

  private static Object readPart(String text) {
    for (Type type : TYPES) {
      if (type.letter == text.charAt(0)) {
        return type.reader.apply(text.substring(1));
      }
    }
    throw new IllegalArgumentException("unknown type of key");
  }

  /** Returns the parts of a {@link SimpleKey}; {@code null} for any other key. */
  static @Nullable Object @Nullable [] parts(@Nullable Object key) {
    return PARTS != null && key != null && key.getClass() == SimpleKey.class
        ? (Object[]) ReflectionUtils.getField(PARTS, key)
        : null;
  }

  private static @Nullable Field partsField() {
    Field field = ReflectionUtils.findField(SimpleKey.class, "params", Object[].class);
    return field != null && field.trySetAccessible() ? field : null;
  }
}
