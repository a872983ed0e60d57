package io.gossip.spring.flag;

import dev.openfeature.sdk.ImmutableStructure;
import dev.openfeature.sdk.Value;
import java.math.BigDecimal;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Gives types to the texts of properties. Each method returns {@code null} for another type. */
final class FlagValues {

  private static final Pattern NUMBER =
      Pattern.compile("[+-]?\\d{1,40}(\\.\\d{1,40})?([eE][+-]?\\d{1,3})?");

  private FlagValues() {}

  static @Nullable Boolean toBoolean(String text) {
    return switch (text.strip().toLowerCase(Locale.ROOT)) {
      case "true", "on", "yes" -> true;
      case "false", "off", "no" -> false;
      default -> null;
    };
  }

  static @Nullable Integer toInteger(String text) {
    return number(text, BigDecimal::intValueExact);
  }

  static @Nullable Long toLong(String text) {
    return number(text, BigDecimal::longValueExact);
  }

  static @Nullable Double toDouble(String text) {
    Double value = number(text, BigDecimal::doubleValue);
    return value == null || value.isInfinite() ? null : value;
  }

  /** Converts what Spring Boot binds as a map, where a list has the keys 0, 1, 2 and so on. */
  static Value toValue(Object bound) {
    if (!(bound instanceof Map<?, ?> map)) {
      return leaf(bound.toString());
    }
    Map<String, Value> fields = new LinkedHashMap<>();
    map.forEach((name, value) -> fields.put(name.toString(), toValue(value)));
    List<String> indexes = IntStream.range(0, fields.size()).mapToObj(Integer::toString).toList();
    return fields.keySet().containsAll(indexes)
        ? new Value(indexes.stream().map(fields::get).toList())
        : new Value(new ImmutableStructure(fields));
  }

  /** A text such as {@code 007} stays a text, because the number would lose a part of it. */
  private static Value leaf(String text) {
    return Stream.<@Nullable Object>of(
            toBoolean(text),
            toInteger(text),
            toLong(text),
            text.contains(".") ? toDouble(text) : null)
        .filter(
            typed -> typed instanceof Double || (typed != null && typed.toString().equals(text)))
        .findFirst()
        .map(Value::objectToValue)
        .orElseGet(() -> new Value(text));
  }

  private static <T> @Nullable T number(String text, Function<BigDecimal, T> exact) {
    try {
      return NUMBER.matcher(text.strip()).matches()
          ? exact.apply(new BigDecimal(text.strip()))
          : null;
    } catch (ArithmeticException doesNotFit) {
      return null;
    }
  }
}
